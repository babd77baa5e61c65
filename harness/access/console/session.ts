// One terminal session with a console: it types a line, turns pages, answers questions, and waits for the prompt.
import { AccessError } from '../../access.ts'
import { promptSign, quietMs, type Answer } from '../prompt-shell.ts'
import { asks, pager, questionIn, QuestionWatch, unexpected } from '../questions.ts'
import { short } from '../ssh/connection.ts'
import type { Channel } from '../transport.ts'
import { denial, ifUnixShell } from './errors.ts'
import { afterEcho, Screen } from './screen.ts'

interface Settings {
  /** the user and the machine, for messages */
  name: string
  /** what the prompt ends with */
  prompt: string
  /** the secrets that this console has rejected. Typing one again could lock the account */
  rejected: Set<string>
}

const mostCharacters = 1024 * 1024
/** A question that comes more often does not accept its answer. */
const mostRepeats = 5

export class ConsoleSession {
  /** the whole prompt, as it was last shown */
  prompt = ''
  hasEnded = false
  readonly #channel: Channel
  readonly #settings: Settings
  #screen = new Screen()
  #echoes = false
  #onChange: (() => void) | undefined

  constructor(channel: Channel, settings: Settings) {
    this.#channel = channel
    this.#settings = settings
    for (const stream of [channel, channel.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        this.#screen.add(text)
        this.#onChange?.()
      })
    channel.on('error', () => undefined)
    channel.once('close', () => {
      this.hasEnded = true
      this.#onChange?.()
    })
  }

  /** False also if the console has printed something since, which may be a question. */
  get isAtPrompt(): boolean {
    return !this.hasEnded && this.#screen.last === this.prompt
  }

  /** Waits for the first prompt. */
  async begin(answers: Answer[], signal: AbortSignal): Promise<void> {
    const { name, prompt } = this.#settings
    const shown = (): string => JSON.stringify(short(this.#screen.last || (this.#screen.lines.findLast(Boolean) ?? '')))
    await this.#untilPrompt(undefined, answers, signal).catch((error: unknown) => {
      if ((error as Error).name !== 'TimeoutError') throw error
      const wanted = `\`console.prompt\` is ${JSON.stringify(prompt)}`
      throw new AccessError('timeout', `${name}: the console shows ${shown()}, but ${wanted}. ${ifUnixShell}`)
    })
    if (this.hasEnded)
      throw new AccessError('broken', `${name}: the console exited before it showed a prompt, after ${shown()}`)
  }

  /** The output up to the next prompt or the end of the session, without echo, pager and questions. */
  async type(command: string, answers: Answer[], signal: AbortSignal): Promise<string> {
    signal.throwIfAborted()
    const { prompt } = this
    const { lines } = (this.#screen = new Screen())
    this.#channel.write(`${command}\n`)
    await this.#untilPrompt(command, answers, signal)
    const output = afterEcho(lines, command, prompt)
    this.#echoes = output !== undefined
    return [...(output ?? lines), ...(this.hasEnded ? [this.#screen.last] : [])].join('\n')
  }

  close(): void {
    this.hasEnded = true
    this.#channel.close()
  }

  async #untilPrompt(command: string | undefined, answers: Answer[], signal: AbortSignal): Promise<void> {
    signal.throwIfAborted()
    const { name, rejected } = this.#settings
    const screen = this.#screen
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    const questions = new QuestionWatch(asked => reject(unexpected(`${name}: the console`, asked)))
    const typed: Answer[] = []
    let secret: { text: string; line: number } | undefined
    let quiet: NodeJS.Timeout | undefined
    const reply = (keys: string): void => {
      questions.stop()
      screen.dropLast()
      this.#channel.write(keys)
    }
    const answerWith = (answer: Answer): void => {
      const repeats = typed.filter(one => one === answer).length
      if (answer.isSecret && repeats > 0) rejected.add(answer.text)
      if (rejected.has(answer.text) || repeats >= mostRepeats)
        return reject(new AccessError('question', `${name}: the console has rejected the answer to "${screen.last}"`))
      typed.push(answer)
      if (answer.isSecret) secret = { text: answer.text, line: screen.lines.length }
      reply(`${answer.text}\n`)
    }
    const done = (): void => {
      if (secret && denial.test(screen.lines.slice(secret.line, secret.line + 3).join('\n'))) rejected.add(secret.text)
      this.prompt = screen.last
      resolve()
    }
    this.#onChange = () => {
      clearTimeout(quiet)
      if (this.hasEnded) return done()
      if (screen.characters > mostCharacters)
        return reject(new AccessError('broken', `${name}: the console printed more than 1 MiB`))
      const line = screen.last
      questions.shows(line)
      if (line === '') return
      if (line === this.prompt && afterEcho(screen.lines, command ?? '', line)) return done()
      // A console may draw its prompt again before it has read the command.
      if (line === this.prompt && this.#echoes && screen.lines.length === 0) return
      if (/^<?-+ ?\(?more\b.*[-)>]$/i.test(line)) return reply(' ')
      // Output arrives in pieces, so any other line counts only if nothing follows it.
      quiet = setTimeout(() => {
        const answer = answers
          .filter(({ question }) => line !== this.prompt && asks(line, question))
          .sort((a, b) => b.question.length - a.question.length)[0]
        if (answer) answerWith(answer)
        else if (pager.test(line)) reply(line.includes('(END)') ? 'q' : ' ')
        else if (this.#isPrompt(line)) done()
      }, quietMs)
    }
    const stop = (): void => reject(signal.reason)
    signal.addEventListener('abort', stop)
    try {
      this.#onChange()
      await promise
    } finally {
      this.#onChange = undefined
      clearTimeout(quiet)
      questions.stop()
      signal.removeEventListener('abort', stop)
    }
  }

  /** A prompt may change with the mode or the role, but keeps its first word. A progress bar of `#` lacks that. */
  #isPrompt(line: string): boolean {
    if (line === this.prompt) return true
    if (questionIn(line) !== undefined || /[#=>]{4}$/.test(line)) return false
    const endsRight = line.endsWith(this.#settings.prompt.trim())
    const word = /^\W*[a-z\d]+/i.exec(this.prompt)?.[0]
    return word === undefined ? endsRight : line.startsWith(word) && (endsRight || promptSign.test(line))
  }
}
