// One session with a console. It knows when the console is ready: at its prompt, or after a closing line such as `OK`.
import { AccessError } from '../../access.ts'
import type { NodeConsole } from '../../target/target.ts'
import { questionIn } from '../questions.ts'
import { short } from '../ssh/connection.ts'
import { afterPrompt, echoIn } from './echo.ts'
import { ifUnixShell } from './errors.ts'
import { Exchange, type Ending, type ExchangeRules } from './exchange.ts'
import { asksForLog, beforeLastMessages, beforeLogMessage, withoutLogMessages } from './log-lines.ts'
import { outputIn, type Printed } from './output.ts'
import { hasName, isChangedPrompt, looksLikePrompt } from './prompts.ts'
import type { Shown } from './screen.ts'
import { standing, type Terminal } from './terminal.ts'
import { unlessSlow, UserPattern } from '../../text/user-pattern.ts'

export interface ConsoleSettings extends NodeConsole {
  /** for a built-in product without a prompt: matches the last line of each answer */
  answersEnd?: RegExp
  /** for a built-in product, whose prompt differs between versions */
  learnsPrompt?: boolean
}

export interface Typing extends Pick<ExchangeRules, 'answers' | 'used' | 'rejected' | 'isAction'> {
  /** for a product's parser: answered questions and the closing line stay in the output */
  isTranscript?: boolean
  readsLog?: boolean | undefined
  /** a message after the prompt is output too: it may be this line's error, and another line is to follow */
  keepsLateMessages?: boolean
  signal: AbortSignal
}

/** The prompt is among this many lines at the end of the screen. */
const nearEnd = 20

export class ConsoleSession {
  /** the whole prompt, as it was last shown; empty if the console has none */
  prompt = ''
  readonly #terminal: Terminal
  readonly #settings: ConsoleSettings
  #upperLine = ''
  #echoes: boolean | undefined
  #exchange: Exchange | undefined

  constructor(terminal: Terminal, settings: ConsoleSettings) {
    this.#terminal = terminal
    this.#settings = settings
  }

  get hasEnded(): boolean {
    return this.#terminal.hasEnded
  }

  /** What Haywire waits for and what it sees, as a sentence for a timeout. */
  get waiting(): string {
    const { prompt, answersEnd, learnsPrompt } = this.#settings
    const first = answersEnd ? 'the line that ends an answer' : `${JSON.stringify(prompt.trim())} (\`console.prompt\`)`
    const wanted = this.prompt ? `the prompt ${JSON.stringify(this.prompt)}` : first
    const advice = this.prompt || this.#echoes || answersEnd || learnsPrompt ? '' : `. ${ifUnixShell}`
    return `Haywire waited for ${wanted}, and the console last showed ${this.#exchange?.lastLines}${advice}`
  }

  /** False also if the console has printed something since, which may be a question. */
  async isReady(signal: AbortSignal): Promise<boolean> {
    const isReady = (shown: Shown): boolean =>
      this.prompt ? beforeLastMessages(shown).last.trim() === this.prompt : this.#closingLineIn(shown) >= 0
    return (await this.#terminal.when(shown => ({ afterMs: 0, act: () => isReady(shown) }), signal)) ?? false
  }

  /** Waits until the console is ready for its first command. */
  async begin(typing: Typing): Promise<void> {
    const { answersEnd, learnsPrompt } = this.#settings
    const end = this.#settings.prompt.trim()
    const mayLackPrompt = answersEnd !== undefined || /\w$/.test(end)
    let enteredAt: string | undefined
    const banner = await this.#follow(undefined, typing, shown => {
      const { lines, last } = beforeLastMessages(shown)
      const line = last.trim()
      const enter = (): undefined => {
        enteredAt = line
        this.#terminal.type('\r')
      }
      if (mayLackPrompt && this.#closingLineIn(shown) >= 0) return { afterMs: standing.known, act: () => [] }
      if (!answersEnd && line !== '') {
        const isKnown = learnsPrompt ? [end, enteredAt].includes(line) : line === end && /\w\W+$/.test(end)
        if (isKnown) return this.#atPrompt(line, lines, standing.known)
        if (this.#isDeclared(line) || looksLikePrompt(line, end)) return this.#atPrompt(line, lines, standing.likely)
      }
      // An empty line shows whether this is the prompt, or wakes the console. A question would take it as its answer.
      const lastText = line || (lines.findLast(one => one.trim()) ?? '')
      if (enteredAt !== undefined || questionIn(lastText) !== undefined) return undefined
      if (learnsPrompt && looksLikePrompt(line)) return { afterMs: standing.likely, act: enter }
      return mayLackPrompt && (answersEnd || line === '') ? { afterMs: standing.silent, act: enter } : undefined
    })
    this.#upperLine = banner.at(-1) ?? ''
    if (!this.hasEnded) return
    const shown = this.#exchange?.lastLines
    throw new AccessError('broken', `${this.#terminal.name}: the console exited before it was ready, after ${shown}`)
  }

  /** The output up to the next prompt or the end of the session. */
  async type(command: string, typing: Typing): Promise<Printed> {
    typing.signal.throwIfAborted()
    const { prompt } = this
    const startOf = (lines: string[]): string[] => withoutLogMessages(lines.slice(0, 100))
    const hasEcho = (lines: string[]): boolean => echoIn(startOf(lines), command, prompt) !== undefined
    this.#terminal.type(`${command}\r`, { isCommand: true })
    const lines = await this.#follow(command, typing, shown => {
      const ending = prompt ? this.#promptIn(shown, command, typing) : this.#answerIn(shown, typing)
      if (!ending || hasEcho(shown.lines)) return ending
      // A console may show that it is ready once more before it has read the command.
      const hasBegun = startOf(shown.lines).some(
        line => ![prompt, '', this.#upperLine.trim()].includes(line.trim()) && !this.#isClosing(line),
      )
      if (hasBegun || this.#echoes === false) return { ...ending, afterMs: Math.max(ending.afterMs, standing.likely) }
      return this.#echoes ? undefined : { ...ending, afterMs: standing.silent }
    })
    const echoes = (this.#echoes ||= hasEcho(lines))
    const readsLog = typing.readsLog || asksForLog(command)
    return outputIn(lines, { command, prompt, upperLine: this.#upperLine, echoes, readsLog })
  }

  /** What a readline-style console offers after `text`. It prints a list, and then repeats the prompt and the text. */
  async complete(text: string, typing: Typing): Promise<string[]> {
    this.#terminal.type(`${text}\t\t`, { isCommand: true })
    const [, ...list] = await this.#follow(text, typing, ({ lines, last }) =>
      lines.length > 0 && last.startsWith(this.prompt) && afterPrompt(last, this.prompt) === text.trim()
        ? { afterMs: standing.known, act: () => lines }
        : undefined,
    )
    if (this.hasEnded) throw exitedEarly(this.#terminal.name, text)
    return [...new Set(list.flatMap(line => (line.startsWith(this.prompt) ? [] : (line.match(/\S+/g) ?? []))))]
  }

  close(): void {
    this.#terminal.close()
  }

  #follow(
    command: string | undefined,
    typing: Typing,
    endingIn: (shown: Shown) => Ending | undefined,
  ): Promise<string[]> {
    const after = command === undefined ? '' : `after ${JSON.stringify(short(command))} `
    const called = `${this.#terminal.name}: ${after}the console`
    const rules = { ...this.#settings, ...typing, called, command, keepsQuestions: typing.isTranscript }
    this.#exchange = new Exchange(this.#terminal, rules)
    return this.#exchange.until(endingIn, typing.signal)
  }

  #promptIn(shown: Shown, command: string, { keepsLateMessages }: Typing): Ending | undefined {
    const { prompt } = this
    const { lines, last } = beforeLastMessages(shown)
    const line = last.trim()
    if (line === prompt) {
      // A lone `#` also starts a comment or a progress bar.
      const isCertain = last === shown.last && prompt.length > 1
      return this.#atPrompt(line, lines, isCertain ? standing.known : standing.likely)
    }
    if (this.#isDeclared(line)) return this.#atPrompt(line, lines, standing.likely)
    if (hasName(prompt) && line.endsWith(prompt)) {
      // The prompt has gained a role, as in `(standby) fw>`, or else the output lacks its last line break.
      const start = line.slice(0, -prompt.length)
      return /^(?:\W|[([{].*[)\]}] ?|\S+[-_@:/])$/.test(start)
        ? this.#atPrompt(line, lines, standing.likely)
        : this.#atPrompt(prompt, [...lines, start], standing.likely)
    }
    if (line !== '' && lines.length > 0 && isChangedPrompt(line, prompt, this.#settings.prompt.trim()))
      return this.#atPrompt(line, lines, /\s/.test(line) ? standing.silent : standing.likely)
    // A message of an unknown form may have followed the prompt.
    const at = shown.lines.findLastIndex(one => one.startsWith(prompt))
    const [before, after] = [shown.lines.slice(0, at), shown.lines.slice(at)]
    if (at < 1 || shown.last !== '' || !hasName(prompt) || after.length > nearEnd) return undefined
    const mayGoOn = after.some(one => questionIn(one) !== undefined) || echoIn(after, command, prompt)
    const late = keepsLateMessages ? after.map(one => one.replace(prompt, '')) : []
    return mayGoOn ? undefined : this.#atPrompt(prompt, [...before, ...late], standing.silent)
  }

  #atPrompt(prompt: string, lines: string[], afterMs: number): Ending {
    const act = (): string[] => {
      this.prompt = prompt
      return lines
    }
    return { afterMs, act }
  }

  #isDeclared(line: string): boolean {
    const { promptPattern } = this.#settings
    if (promptPattern === undefined || line === '') return false
    return unlessSlow(
      () => new UserPattern(`^(?:${promptPattern.trim()})$`).test(line),
      () => false,
    )
  }

  #answerIn(shown: Shown, { isTranscript }: Typing): Ending | undefined {
    const at = this.#closingLineIn(shown)
    if (at < 0) return undefined
    const isKept = isTranscript || shown.lines[at]?.trim() !== this.#settings.prompt.trim()
    const afterMs = this.#settings.answersEnd ? standing.known : standing.likely
    return { afterMs, act: () => shown.lines.slice(0, isKept ? at + 1 : at) }
  }

  /** Its index if nothing but log messages follows it, or else -1. */
  #closingLineIn({ lines, last }: Shown): number {
    const at = lines.findLastIndex(line => (beforeLogMessage(line) ?? line).trim() !== '')
    return last.trim() === '' && at >= 0 && this.#isClosing(lines[at] ?? '') ? at : -1
  }

  #isClosing(line: string): boolean {
    const { answersEnd, prompt } = this.#settings
    return answersEnd?.test(line.trimEnd()) ?? (line.trimEnd() === prompt.trim() || /^ERROR\b/.test(line))
  }
}

export function exitedEarly(name: string, command: string): AccessError {
  return new AccessError('broken', `${name}: the console exited before it answered ${JSON.stringify(short(command))}`)
}
