// Runs a user's command on the test host. If it hangs or prints too much, it is killed with all its children.
import type { Readable, Writable } from 'node:stream'
import { gistOf, whyFailed } from '../text/gist.ts'
import { killIfOrphaned } from './orphans.ts'
import { startGroup } from './process-group.ts'
import { limited } from '../time/deadline.ts'
import { taped } from '../tape.ts'

export interface CommandExit {
  /** the exit code; null if it was killed */
  code: number | null
  /** stdout followed by stderr */
  printed: string
  stdout: string
  /** why Haywire killed it */
  cutShort?: string
  /** Haywire's way to the client pod may be why it failed or was late */
  relayFailed?: true
}

/** The default output limit. A command that lists records needs a higher one. */
export const usualCharacters = 64 * 1024

export interface CommandLimits {
  limitMs: number
  characters?: number
  signal?: AbortSignal
  /** For a command that answers its input while it runs. What goes to a pipe is not collected. */
  pipes?: { input: Readable; output: Writable; errors?: Writable }
}

interface RunningCommand {
  /** emits `error`, or `close` with the exit code, which is undefined if the connection to the command broke */
  events: NodeJS.EventEmitter
  stdout: Readable
  stderr: Readable
  /** needed only with `pipes` */
  write?(input: Buffer): void
  kill(): void
}

interface RunHereOptions extends CommandLimits {
  env: NodeJS.ProcessEnv
  folder: string
  isClient?: boolean
  /** Unlike other clients, an action such as a `do` step may leave a daemon, and may finish if Haywire dies. */
  isAction?: boolean | undefined
}

/** Runs `command` with `sh`. Pass data in `env`, never in the command's text. A client gets no proxy. */
export function runHere(command: string, options: RunHereOptions): Promise<CommandExit> {
  const variables = (): string[] =>
    Object.entries(options.env).flatMap(([name, value]) => (name.startsWith('HAYWIRE_') ? `${name}=${value}` : []))
  return taped(
    () => ({ at: 'the test host', ask: [...variables(), command].join('\n'), dependsOn: ['onThisHost.env'] }),
    () => spawnHere(command, options),
  )
}

async function spawnHere(
  command: string,
  { env, folder, isClient, isAction, ...limits }: RunHereOptions,
): Promise<CommandExit> {
  const group = startGroup(['sh', '-c', command], { env, folder, isClient, keepsInput: limits.pipes !== undefined })
  const { child } = group
  const mayLeaveDaemon = !isClient || isAction
  killIfOrphaned(child, mayLeaveDaemon ? limits.limitMs : 0)
  if (!mayLeaveDaemon) child.once('exit', () => group.kill())
  const write = (input: Buffer): void => void child.stdin?.write(input)
  return untilExit(
    { events: child, stdout: child.stdout, stderr: child.stderr, write, kill: () => group.end() },
    limits,
  )
}

/** Collects a command's output, and kills it at a limit. */
export function untilExit(
  running: RunningCommand,
  { limitMs, characters = usualCharacters, signal, pipes }: CommandLimits,
): Promise<CommandExit> {
  return new Promise((resolve, reject) => {
    let cutShort: string | undefined
    const end = (why: string): void => {
      cutShort ??= why
      running.kill()
    }
    const printed = { stdout: '', stderr: '' }
    for (const name of ['stdout', 'stderr'] as const)
      running[name].setEncoding('utf8').on('data', (text: string) => {
        const pipe = name === 'stdout' ? pipes?.output : pipes?.errors
        if (!pipe) printed[name] += text
        else if (pipe.writable) pipe.write(text)
        if (printed[name].length > characters) end(`it printed more than ${characters / 1024} KiB`)
      })
    pipes?.input.on('data', (input: Buffer) => running.write?.(input))
    const limit = limited(limitMs, signal)
    const abort = (): void => end(limit.expired ? 'timeout' : 'it was aborted')
    limit.signal.addEventListener('abort', abort, { once: true })
    if (limit.signal.aborted) abort()
    running.events.once('error', (error: Error) => {
      limit[Symbol.dispose]()
      reject(error)
    })
    running.events.once('close', (code?: number | null) => {
      if (code === undefined) cutShort ??= 'the connection to it broke'
      limit[Symbol.dispose]()
      pipes?.input.pause()
      const { stdout, stderr } = printed
      resolve({
        code: cutShort === undefined ? (code ?? null) : null,
        stdout,
        printed: `${stdout}\n${stderr}`.trim(),
        ...(cutShort === undefined ? {} : { cutShort }),
      })
    })
  })
}

/** Describes how the command ended, in one line. */
export function sayEnded({ code, stdout, printed, cutShort }: CommandExit): string {
  const output = printed.startsWith(stdout.trim()) ? stdout.trim() : ''
  const last = gistOf(whyFailed(output, printed.slice(output.length)))
  return cutShort ?? `exit code ${code ?? 'none'}${last === '' ? '' : `: ${last}`}`
}
