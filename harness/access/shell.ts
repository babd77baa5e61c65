// Runs commands in the shell of a node, as the login user or as root.
import {
  AccessError,
  quote,
  type CommandResult,
  type CommandOptions,
  type Shell,
  type StreamHandle,
} from '../access.ts'
import type { RootAccess } from '../target/target.ts'
import { short } from './ssh/connection.ts'
import type { Channel, Transport } from './transport.ts'
import { afterLoginNoise, endOfLoginNoise, expiredPassword, linesAfterLoginNoise } from './ssh/login-output.ts'
import { forAnyShell } from './ssh/login-shell.ts'
import { answeringSudo, askingSudo } from './ssh/sudo-password.ts'
import { withEnvAsInput } from '../user-environment.ts'
import { inTime } from './command-timeout.ts'
import { KeptShell, rootEnvironment } from './kept-shell.ts'
import { answersIn, withSudo } from './console/answers.ts'
import { Exchange } from './console/exchange.ts'
import { textOf } from './console/output.ts'
import { Terminal } from './console/terminal.ts'

/** Runs each command in its own session. */
export function plainShell(connection: Transport): Shell {
  return {
    run: (command, options = {}) =>
      inTime(connection, command, options, signal =>
        answersIn(options).length > 0
          ? runAnswering(connection, command, options, signal)
          : runOnce(connection, ...withEnvAsInput(command, options), signal),
      ),
    stream: (command, options) => stream(connection, command, options),
  }
}

/** Uses a terminal, as many programs do not prompt without one. */
async function runAnswering(
  connection: Transport,
  command: string,
  options: CommandOptions,
  signal: AbortSignal,
): Promise<CommandResult> {
  const started = performance.now()
  const channel = await connection.channel(command, { pty: true, signal })
  const terminal = new Terminal(channel, connection.name)
  const exchange = new Exchange(terminal, {
    called: `${connection.name}: ${JSON.stringify(short(command))}`,
    answers: withSudo(answersIn(options), connection),
    used: new Set(),
    rejected: new Set(),
    isAction: true,
    keepsQuestions: options.answer !== undefined,
  })
  const [lines, { code, error }] = await Promise.all([
    exchange.until(() => undefined, signal).finally(() => terminal.close()),
    whenEnded(channel, connection, command, signal),
  ])
  if (error) throw error
  return { code, stdout: textOf(lines), stderr: '', tookMs: performance.now() - started }
}

/**
 * A root shell that answers within a millisecond, because one shell per connection stays open. Each command runs in a
 * subshell, so it cannot exit or change that shell. While the shell is busy, other commands get their own sessions.
 * With `sudo`, it logs in as another user and becomes root.
 */
export function rootShell(
  login: Transport,
  { sudo, password, sudoPassword = password }: Pick<RootAccess, 'sudo' | 'password' | 'sudoPassword'> = {},
): Shell {
  const secret = sudo && sudoPassword
  const connection = secret ? answeringSudo(login, secret) : login
  const become = (script: string): string =>
    forAnyShell(sudo ? bySudo(script, secret ? askingSudo : undefined) : `exec sh -c ${quote(script)}`)
  const asRoot = (command: string): string => become(`${endOfLoginNoise}; ${rootEnvironment}\n${command}`)
  const kept = new KeptShell(connection, become)
  let allowed = !sudo || secret !== undefined
  const ready = async (signal: AbortSignal): Promise<void> => {
    if (!allowed) await requireSudo(connection, signal)
    allowed = true
  }
  return {
    run: (command, options = {}) =>
      inTime(connection, command, options, async signal => {
        await ready(signal)
        const { stdin, userEnv } = options
        if (stdin === undefined && !kept.busy) return afterLoginNoise(await kept.run({ command, userEnv }, signal))
        const [script, input] = withEnvAsInput(command, options)
        return afterLoginNoise(await runOnce(connection, asRoot(script), input, signal))
      }),
    async stream(command, options) {
      await ready(options.signal)
      return stream(connection, asRoot(command), { ...options, onLine: linesAfterLoginNoise(options.onLine) })
    },
  }
}

/** Passes on SSH_CONNECTION, which sudo would drop, and keeps sudo's messages in English. */
function bySudo(script: string, { options, firstLine } = { options: '-n', firstLine: ':' }): string {
  const asRoot = `${firstLine}; SSH_CONNECTION=$1; export SSH_CONNECTION\n${script}`
  return `exec env LC_ALL=C sudo ${options} sh -c ${quote(asRoot)} sh "$SSH_CONNECTION"`
}

/** Checks sudo once, so that a refusal gives one clear error instead of a different one for each command. */
async function requireSudo(connection: Transport, signal: AbortSignal): Promise<void> {
  const { code, stderr } = await runOnce(connection, forAnyShell(bySudo(':')), {}, signal)
  if (code === 0) return
  const said = stderr.trim()
  throw new AccessError(
    'refused-login',
    `${connection.name} cannot become root with sudo: ${
      /(?:password|interactive authentication) is required/.test(said)
        ? 'it asks for a password. Add `sudoPassword: env:NAME` to `root`, or allow NOPASSWD in the sudoers file'
        : said || `it exited with ${code}`
    }`,
  )
}

async function runOnce(
  connection: Transport,
  command: string,
  { stdin }: CommandOptions,
  signal: AbortSignal,
): Promise<CommandResult> {
  const started = performance.now()
  const channel = await connection.channel(command, { signal })
  const output = { stdout: '', stderr: '' }
  channel.setEncoding('utf8').on('data', (text: string) => {
    output.stdout += text
  })
  channel.stderr.setEncoding('utf8').on('data', (text: string) => {
    output.stderr += text
  })
  channel.end(stdin)
  const { code, error } = await whenEnded(channel, connection, command, signal)
  const failure = error ?? expiredPassword(connection.name, output)
  if (failure) throw failure
  return { code, ...output, tookMs: performance.now() - started }
}

/** Resolves when the command has ended. If the channel closes without an exit status, the connection broke. */
function whenEnded(
  channel: Channel,
  connection: Transport,
  command: string,
  signal: AbortSignal,
): Promise<{ code: number | null; error?: Error }> {
  return new Promise(resolve => {
    const stop = () => {
      resolve({ code: null, error: signal.reason as Error })
      channel.close()
    }
    channel.on('error', () => undefined)
    // Use `close`, not `exit`: a quick command's `exit` may arrive with the channel, before a listener is attached.
    channel.once('close', (code?: number | null) => {
      signal.removeEventListener('abort', stop)
      if (code !== undefined) resolve({ code })
      else
        resolve({
          code: null,
          error: new AccessError(
            'broken',
            `${connection.name}: the connection broke while ${JSON.stringify(short(command))} was running`,
          ),
        })
    })
    if (signal.aborted) stop()
    else signal.addEventListener('abort', stop, { once: true })
  })
}

async function stream(
  connection: Transport,
  command: string,
  { onLine, signal }: { onLine: (line: string) => void; signal: AbortSignal },
): Promise<StreamHandle> {
  const channel = await connection.channel(command, { signal })
  let rest = ''
  channel.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + text).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) onLine(line.replace(/\r$/, ''))
  })
  channel.stderr.resume()
  return {
    write: text => {
      channel.write(text)
    },
    ended: whenEnded(channel, connection, command, signal),
  }
}
