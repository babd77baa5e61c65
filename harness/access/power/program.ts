// Runs a power driver's program on the test host, and kills it with all its children on a timeout.
import { AccessError } from '../../access.ts'
import { sayMs } from '../../time/duration.ts'
import { killIfOrphaned } from '../../host/orphans.ts'
import { startGroup } from '../../host/process-group.ts'
import { limited } from '../../time/deadline.ts'

/** A BMC can be slow, but one that needs longer than this hangs. */
const programLimitMs = 60_000

export interface ProgramResult {
  code: number | null
  killedBy: NodeJS.Signals | null
  stdout: string
  stderr: string
}

/** `called` names it in errors. Pass secrets in `env` or `stdin`, as any user can read a process's arguments. */
export function runProgram(
  command: [string, ...string[]],
  {
    called,
    env,
    cwd,
    stdin,
    limitMs = programLimitMs,
    signal,
  }: {
    called: string
    env: NodeJS.ProcessEnv
    cwd?: string | undefined
    stdin?: string
    limitMs?: number
    signal: AbortSignal
  },
): Promise<ProgramResult> {
  signal.throwIfAborted()
  const started = performance.now()
  return new Promise((resolve, reject) => {
    const { child, end } = startGroup(command, { env, folder: cwd, stdin })
    killIfOrphaned(child, limitMs)
    const limit = limited(limitMs, signal)
    let stdout = ''
    let stderr = ''
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text
    })
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text
    })
    limit.signal.addEventListener('abort', end, { once: true })
    child.once('error', (cause: NodeJS.ErrnoException) => {
      limit[Symbol.dispose]()
      reject(
        cause.code === 'ENOENT'
          ? new AccessError('missing', `${called} needs the program ${command[0]}, which is not on the PATH here`, {
              cause,
            })
          : cause,
      )
    })
    child.once('close', (code, killedBy) => {
      limit[Symbol.dispose]()
      const unended = (): AccessError =>
        new AccessError(
          'timeout',
          `${called} did not exit within ${sayMs(performance.now() - started)}, ` +
            `and had printed ${JSON.stringify((stderr || stdout).trim())}`,
        )
      if (signal.aborted)
        reject((signal.reason as Error | undefined)?.name === 'TimeoutError' ? unended() : (signal.reason as Error))
      else if (limit.expired) reject(unended())
      else resolve({ code, killedBy, stdout, stderr })
    })
  })
}
