// The three ways to run a command: in its own session, in a persistent root shell, or at a console's prompt.
import { randomBytes } from 'node:crypto'
import {
  AccessError,
  quote,
  type CommandResult,
  type CommandOptions,
  type Shell,
  type StreamHandle,
} from '../access.ts'
import { sayMs } from '../time/duration.ts'
import type { RootAccess } from '../target/target.ts'
import { short } from './ssh/connection.ts'
import type { Channel, Transport } from './transport.ts'
import { either, limited } from '../time/deadline.ts'
import { afterLoginNoise, endOfLoginNoise, expiredPassword, linesAfterLoginNoise } from './ssh/login-output.ts'
import { forAnyShell } from './ssh/login-shell.ts'
import { answeringSudo, askingSudo } from './ssh/sudo-password.ts'
import { questionIn, QuestionWatch, unexpected } from './questions.ts'
import { exporting, withEnvAsInput } from '../user-environment.ts'

/** The default timeout of a command, so that nothing waits forever for a node that hangs. */
const defaultLimitMs = 60_000

/** Runs each command in its own session. */
export function plainShell(connection: Transport): Shell {
  return {
    run: (command, options = {}) =>
      inTime(connection, command, options, signal =>
        options.answer
          ? runAnswering(connection, command, options.answer, signal)
          : runOnce(connection, ...withEnvAsInput(command, options), signal),
      ),
    stream: (command, options) => stream(connection, command, options),
  }
}

/** Uses a terminal, as many programs do not prompt without one. */
async function runAnswering(
  connection: Transport,
  command: string,
  answer: Answer,
  signal: AbortSignal,
): Promise<CommandResult> {
  const started = performance.now()
  const channel = await connection.channel(command, { pty: true, signal })
  const over = new AbortController()
  using until = either(signal, over.signal)
  let text = ''
  const reader = answering(channel, [answer, connection.sudo], asked => {
    over.abort(unexpected(`${connection.name}: ${JSON.stringify(short(command))}`, asked))
  })
  channel.setEncoding('utf8').on('data', (more: string) => {
    text += more
    reader.read(withoutControls(text))
  })
  const { code, error } = await whenEnded(channel, connection, command, until.signal)
  reader.stop()
  if (error) throw error
  return { code, stdout: withoutControls(text), stderr: '', tookMs: performance.now() - started }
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
      said.includes('password is required')
        ? 'it asks for a password. Add `sudoPassword: env:NAME` to `root`, or allow NOPASSWD in the sudoers file'
        : said || `it exited with ${code}`
    }`,
  )
}

/** A console that is opened by the command `entry`. It shows no exit codes, so `code` is null. */
export function promptShell(connection: Transport, { entry, prompt }: { entry: string; prompt: string }): Shell {
  return {
    run: (command, options = {}) =>
      inTime(connection, command, options, signal =>
        runAtPrompt(
          connection,
          { entry, prompt, command, ...(options.answer === undefined ? {} : { answer: options.answer }) },
          signal,
        ),
      ),
    stream: () =>
      Promise.reject(
        new AccessError('missing', `${connection.name}: the console does not support long-running commands`),
      ),
  }
}

// A login without a profile lacks the sbin folders, and RHEL's sudo drops /usr/local/bin.
// LC_ALL keeps messages in English.
const rootEnvironment = 'PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin"; LC_ALL=C; export PATH LC_ALL'

export async function inTime<T>(
  connection: Transport,
  command: string,
  { timeoutMs = defaultLimitMs, signal }: CommandOptions,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  using limit = limited(timeoutMs, signal)
  try {
    return await work(limit.signal)
  } catch (error) {
    if (!limit.expired || error !== limit.signal.reason) throw error
    throw new AccessError(
      'timeout',
      `${connection.name}: ${JSON.stringify(short(command))} did not finish within ${sayMs(timeoutMs)}`,
    )
  }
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

interface KeptCommand {
  command: string
  userEnv: CommandOptions['userEnv']
}

class KeptShell {
  readonly #connection: Transport
  readonly #become: (script: string) => string
  #channel: Channel | undefined
  busy = false

  constructor(connection: Transport, become: (script: string) => string) {
    this.#connection = connection
    this.#become = become
  }

  async run(command: KeptCommand, signal: AbortSignal): Promise<CommandResult> {
    this.busy = true
    try {
      const started = performance.now()
      const channel = await this.#open(signal)
      return { ...(await this.#ask(channel, command, signal)), tookMs: performance.now() - started }
    } finally {
      this.busy = false
    }
  }

  async #open(signal: AbortSignal): Promise<Channel> {
    if (this.#channel) return this.#channel
    // Prefer bash, which can send a packet without starting a process when every millisecond counts.
    const channel = await this.#connection.channel(
      this.#become('command -v bash >/dev/null && exec bash --noprofile --norc; exec sh'),
      { signal },
    )
    channel.setEncoding('utf8')
    channel.stderr.setEncoding('utf8')
    channel.on('error', () => undefined)
    channel.once('close', () => {
      if (this.#channel === channel) this.#channel = undefined
    })
    channel.write(`${endOfLoginNoise}; ${rootEnvironment}\n`)
    this.#channel = channel
    return channel
  }

  #ask(
    channel: Channel,
    { command, userEnv }: KeptCommand,
    signal: AbortSignal,
  ): Promise<Omit<CommandResult, 'tookMs'>> {
    const mark = `haywire-${randomBytes(8).toString('hex')}`
    return new Promise((resolve, reject) => {
      let stdout = ''
      let stderr = ''
      const done = new RegExp(`\\n${mark} (\\d+)\\n$`)
      const onStdout = (text: string) => {
        stdout += text
        observe()
      }
      const onStderr = (text: string) => {
        stderr += text
        observe()
      }
      const observe = () => {
        const end = done.exec(stdout.slice(-mark.length - 8))
        if (!end || !stderr.endsWith(`\n${mark}\n`)) return
        settle()
        resolve({
          code: Number(end[1]),
          stdout: stdout.slice(0, -end[0].length),
          stderr: stderr.slice(0, -mark.length - 2),
        })
      }
      const broken = () => {
        settle()
        reject(
          expiredPassword(this.#connection.name, { stdout, stderr }) ??
            new AccessError(
              'broken',
              `${this.#connection.name}: the connection broke while ${JSON.stringify(short(command))} was running`,
            ),
        )
      }
      const stop = () => {
        settle()
        // Discard this shell, as the running command's output would mix into the next one's.
        this.#channel = undefined
        channel.close()
        reject(signal.reason as Error)
      }
      const settle = () => {
        channel.off('data', onStdout)
        channel.stderr.off('data', onStderr)
        channel.off('close', broken)
        signal.removeEventListener('abort', stop)
      }
      if (signal.aborted) return stop()
      channel.on('data', onStdout)
      channel.stderr.on('data', onStderr)
      channel.once('close', broken)
      signal.addEventListener('abort', stop, { once: true })
      const script = userEnv ? `${exporting(userEnv)}\n${command}` : command
      channel.write(`(eval ${quote(script)}) </dev/null; printf '\\n${mark} %d\\n' $?; printf '\\n${mark}\\n' >&2\n`)
    })
  }
}

async function runAtPrompt(
  connection: Transport,
  { entry, prompt: usual, command, answer }: { entry: string; prompt: string; command: string; answer?: Answer },
  signal: AbortSignal,
): Promise<CommandResult> {
  const started = performance.now()
  const channel = await connection.channel(entry, { pty: true, signal })
  channel.setEncoding('utf8')
  try {
    const prompt = await promptOf(channel, { usual, connection, entry }, signal)
    const printed = untilPrompt(channel, { prompt, connection, command, ...(answer ? { answer } : {}) }, signal)
    channel.write(`${command}\n`)
    const [, ...lines] = (await printed).split('\n').filter(line => line.trim() !== connection.sudo?.question)
    return { code: null, stdout: lines.join('\n'), stderr: '', tookMs: performance.now() - started }
  } finally {
    channel.close()
  }
}

/** The completions that a readline-style console offers after `text`, in the order shown. */
export async function completionsAtPrompt(
  connection: Transport,
  asked: { entry: string; prompt: string; text: string },
  signal: AbortSignal,
): Promise<string[]> {
  return inTime(connection, `${asked.text}<TAB>`, { signal }, limit => readCompletions(connection, asked, limit))
}

async function readCompletions(
  connection: Transport,
  { entry, prompt: usual, text }: { entry: string; prompt: string; text: string },
  signal: AbortSignal,
): Promise<string[]> {
  const channel = await connection.channel(entry, { pty: true, signal })
  channel.setEncoding('utf8')
  try {
    const prompt = await promptOf(channel, { usual, connection, entry }, signal)
    // The console prints the list on new lines, and then repeats the prompt and the text.
    const answer = untilPrompt(channel, { prompt: `${prompt} ${text}`, connection, command: text, fromLine: 2 }, signal)
    channel.write(`${text}\t\t`)
    const [, ...lines] = (await answer).split('\n')
    return lines
      .join(' ')
      .split(/\s+/)
      .filter(word => word !== '')
  } finally {
    channel.close()
  }
}

/** The characters that prompts usually end with. */
const promptSign = /[>#$%»›❯]$/

/** A console that has been silent this long is waiting for input. */
const quietMs = 300

/** Waits for the console's first prompt. This is the `usual` one, or a line that reappears after an empty command. */
function promptOf(
  channel: Channel,
  { usual, connection, entry }: { usual: string; connection: Transport; entry: string },
  signal: AbortSignal,
): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = ''
    let asked: string | undefined
    let quiet: NodeJS.Timeout | undefined
    const questions = new QuestionWatch(question => {
      settle()
      reject(unexpected(`${connection.name}: the console`, question))
    })
    const lastLine = (): string => withoutControls(text).split('\n').at(-1)?.trim() ?? ''
    const settle = (): void => {
      clearTimeout(quiet)
      questions.stop()
      channel.off('data', onData).off('close', broken)
      signal.removeEventListener('abort', stop)
    }
    const found = (prompt: string): void => {
      settle()
      resolve(prompt)
    }
    const onData = (more: string): void => {
      text += more
      clearTimeout(quiet)
      if (lastLine() === usual.trim()) return found(usual)
      // The same line has reappeared after the empty command, so it is the prompt.
      if (asked !== undefined && text.includes('\n') && lastLine() === asked) return found(asked)
      questions.shows(lastLine())
      quiet = setTimeout(() => {
        // Send an empty line only at a likely prompt, as a question would take it as the answer.
        if (asked !== undefined || !promptSign.test(lastLine()) || questionIn(lastLine()) !== undefined) return
        asked = lastLine()
        text = ''
        channel.write('\n')
      }, quietMs)
    }
    const broken = (): void => {
      settle()
      const shown = withoutControls(text).trim()
      reject(
        new AccessError(
          'broken',
          `${connection.name}: the console exited before it showed a prompt after ${JSON.stringify(short(entry))}` +
            (shown === '' ? '' : `, and printed: ${short(shown)}`),
        ),
      )
    }
    const stop = (): void => {
      settle()
      const waits = lastLine()
      const { name } = signal.reason as Error
      reject(
        name === 'TimeoutError' && waits !== ''
          ? new AccessError(
              'timeout',
              `${connection.name}: the console waits after ${JSON.stringify(short(waits))}. ` +
                'If that is its prompt, set it in the target file: console: { prompt: … }',
            )
          : (signal.reason as Error),
      )
    }
    if (signal.aborted) return stop()
    channel.on('data', onData).once('close', broken)
    signal.addEventListener('abort', stop, { once: true })
  })
}

type Answer = NonNullable<CommandOptions['answer']>

interface Awaited {
  prompt: string
  connection: Transport
  /** what was typed, for error messages */
  command: string
  answer?: Answer
  /** the first line of the output that may contain the prompt */
  fromLine?: number
}

/** The output up to the next prompt, without control sequences. Expected questions are answered on the way. */
function untilPrompt(
  channel: Channel,
  { prompt, connection, command, answer, fromLine = 1 }: Awaited,
  signal: AbortSignal,
): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = ''
    const reader = answering(channel, [answer, connection.sudo], asked => {
      settle()
      reject(unexpected(`${connection.name}: after ${JSON.stringify(short(command))} the console`, asked))
    })
    const onData = (more: string) => {
      text += more
      const plain = withoutControls(text)
      const { line, answered } = reader.read(plain)
      // If the terminal does not echo an answer, the prompt appears on the question's line.
      if (
        (line !== prompt.trim() && !(answered && line.endsWith(prompt.trim()))) ||
        plain.split('\n').length < fromLine
      )
        return
      settle()
      resolve(plain.slice(0, plain.lastIndexOf(prompt.trim())))
    }
    const broken = () => {
      settle()
      reject(
        new AccessError(
          'broken',
          `${connection.name}: the console exited before it showed its prompt ${JSON.stringify(prompt)} ` +
            `after ${JSON.stringify(short(command))}`,
        ),
      )
    }
    const stop = () => {
      settle()
      reject(signal.reason as Error)
    }
    const settle = () => {
      reader.stop()
      channel.off('data', onData)
      channel.off('close', broken)
      signal.removeEventListener('abort', stop)
    }
    if (signal.aborted) return stop()
    channel.on('data', onData)
    channel.once('close', broken)
    signal.addEventListener('abort', stop, { once: true })
  })
}

/** Reads terminal output, and types each answer once when its question appears. Reports any other question. */
function answering(
  channel: Channel,
  answers: (Answer | undefined)[],
  unexpected: (asked: string) => void,
): { read(plain: string): { line: string; answered: boolean }; stop(): void } {
  const questions = new QuestionWatch(unexpected)
  const left = new Set(answers.filter(answer => answer !== undefined))
  /** the line of the last answered question */
  let answeredAt: number | undefined
  return {
    read(plain) {
      const lines = plain.split('\n')
      const line = lines.at(-1)?.trim() ?? ''
      const asked = [...left].find(({ question }) => line.endsWith(question.trim()))
      if (asked) {
        left.delete(asked)
        answeredAt = lines.length
        channel.write(`${asked.text}\n`)
      }
      const answered = answeredAt === lines.length
      questions.shows(answered ? undefined : line)
      return { line, answered }
    },
    stop: () => questions.stop(),
  }
}

/** Removes CSI and OSC sequences and carriage returns. */
export function withoutControls(text: string): string {
  // oxlint-disable-next-line no-control-regex -- control characters are what is looked for
  return text.replace(/\u001b\[[0-?]*[ -/]*[@-~]|\u001b\][^\u0007]*(?:\u0007|\u001b\\)|\r/g, '')
}
