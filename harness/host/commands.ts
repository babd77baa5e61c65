// Runs a user's own command on this host. One that hangs or prints without end is ended, with all that it started.
import { startGroup } from './process-group.ts'
import { limited } from '../time/deadline.ts'

export interface CommandExit {
  /** 0, or what it ended with; null where it was ended, here or by a signal */
  code: number | null
  /** what it printed, errors last */
  printed: string
  stdout: string
  /** why it was ended here */
  cutShort?: string
}

/** A list of records may be long, what else a command prints is for people. */
const usualCharacters = 64 * 1024

/** What belongs to a record is in the environment, and never in the text of the command. */
export function runHere(
  command: string,
  {
    env,
    folder,
    limitMs,
    characters = usualCharacters,
    signal,
  }: { env: NodeJS.ProcessEnv; folder: string; limitMs: number; characters?: number; signal?: AbortSignal },
): Promise<CommandExit> {
  return new Promise((resolve, reject) => {
    const group = startGroup(['sh', '-c', command], { env, folder })
    const { child } = group
    let cutShort: string | undefined
    const end = (why: string): void => {
      cutShort ??= why
      group.end()
    }
    const printed = { stdout: '', stderr: '' }
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text: string) => {
        printed[name] += text
        if (printed[name].length > characters) end(`it printed more than ${characters / 1024} KiB`)
      })
    const limit = limited(limitMs, signal)
    const abort = (): void => end(limit.expired ? 'timeout' : 'it was broken off')
    limit.signal.addEventListener('abort', abort, { once: true })
    if (limit.signal.aborted) abort()
    child.once('error', error => {
      limit[Symbol.dispose]()
      reject(error)
    })
    child.once('close', code => {
      limit[Symbol.dispose]()
      const { stdout, stderr } = printed
      resolve({
        code: cutShort === undefined ? code : null,
        stdout,
        printed: `${stdout}\n${stderr}`.trim(),
        ...(cutShort === undefined ? {} : { cutShort }),
      })
    })
  })
}

/** In one line, for people. */
export function sayEnded({ code, printed, cutShort }: CommandExit): string {
  const last = printed.split('\n').at(-1)?.slice(0, 200) ?? ''
  return cutShort ?? `exit code ${code ?? 'none'}${last === '' ? '' : `: ${last}`}`
}
