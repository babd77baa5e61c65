// Runs commands at an appliance's interactive prompt.
import { AccessError, type CommandResult, type CommandOptions, type Shell } from '../access.ts'
import { short } from './ssh/connection.ts'
import type { Channel, Transport } from './transport.ts'
import { asks, questionIn, QuestionWatch, unexpected } from './questions.ts'
import { inTime } from './command-timeout.ts'

/** A console that is opened by the command `entry`. It shows no exit codes, so `code` is null. */
export function promptShell(connection: Transport, { entry, prompt }: { entry: string; prompt: string }): Shell {
  return {
    run: (command, options = {}) =>
      inTime(connection, command, options, signal =>
        runAtPrompt(connection, { entry, prompt, command, answers: answersIn(options) }, signal),
      ),
    stream: () =>
      Promise.reject(
        new AccessError('missing', `${connection.name}: the console does not support long-running commands`),
      ),
  }
}

async function runAtPrompt(
  connection: Transport,
  { entry, prompt: usual, command, answers }: { entry: string; prompt: string; command: string; answers: Answer[] },
  signal: AbortSignal,
): Promise<CommandResult> {
  const started = performance.now()
  const channel = await connection.channel(entry, { pty: true, signal })
  channel.setEncoding('utf8')
  try {
    const prompt = await promptOf(channel, { usual, connection, entry }, signal)
    const printed = untilPrompt(channel, { prompt, connection, command, answers }, signal)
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
export const promptSign = /[>#$%»›❯]$/

/** A console that has been silent this long is waiting for input. */
export const quietMs = 300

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

export type Answer = NonNullable<CommandOptions['answers']>[number]

export function answersIn({ answer, answers = [] }: CommandOptions): Answer[] {
  return answer ? [answer, ...answers] : answers
}

interface Awaited {
  prompt: string
  connection: Transport
  /** what was typed, for error messages */
  command: string
  answers?: Answer[]
  /** the first line of the output that may contain the prompt */
  fromLine?: number
}

/** The output up to the next prompt, without control sequences. Expected questions are answered on the way. */
function untilPrompt(
  channel: Channel,
  { prompt, connection, command, answers = [], fromLine = 1 }: Awaited,
  signal: AbortSignal,
): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = ''
    const reader = answering(channel, [...answers, connection.sudo], asked => {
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
export function answering(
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
      const asked = [...left].find(({ question }) =>
        answeredAt === lines.length ? line.endsWith(question.trim()) : asks(line, question),
      )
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
