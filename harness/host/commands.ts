// Runs a user's command on the test host. If it hangs or prints too much, it is killed with all its children.
import { gistOf } from '../text/gist.ts'
import { startGroup } from './process-group.ts'
import { limited } from '../time/deadline.ts'

export interface CommandExit {
  /** the exit code; null if it was killed */
  code: number | null
  /** stdout followed by stderr */
  printed: string
  stdout: string
  /** why Haywire killed it */
  cutShort?: string
}

/** The default output limit. A command that lists records needs a higher one. */
const usualCharacters = 64 * 1024

/** Runs `command` with `sh`. Pass data in `env`, never in the command's text. */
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
    const abort = (): void => end(limit.expired ? 'timeout' : 'it was aborted')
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

/** Describes how the command ended, in one line. */
export function sayEnded({ code, printed, cutShort }: CommandExit): string {
  const last = gistOf(printed)
  return cutShort ?? `exit code ${code ?? 'none'}${last === '' ? '' : `: ${last}`}`
}
