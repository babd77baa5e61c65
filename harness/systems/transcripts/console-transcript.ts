// Reads the output of a console command, skipping the prompts, echoes and login lines of a recorded session.
import { endsOutput } from './prompts.ts'
import { NotUnderstood, linesOf, quoted, type Line } from './transcript.ts'

/** One meaningful line of output, with runs of whitespace collapsed. */
interface Statement {
  line: number
  text: string
  /** The line began with whitespace. */
  indented: boolean
  /** The previous line was empty. */
  afterBlank: boolean
}

/** Far longer than any real console line, but short enough to keep the regular expressions fast. */
const lineLimit = 4096

/**
 * Reads a transcript one statement at a time. Everything before the first heading is skipped. After that, any line that
 * the caller does not consume is an error, unless it is noise such as a prompt.
 */
export class ConsoleTranscript {
  readonly #statements: Iterator<Statement, undefined>
  readonly #lastLine: number
  #taken: Statement | undefined
  /** The next statement, or undefined at the end. */
  next: Statement | undefined

  constructor(transcript: string, command: string, heading: RegExp) {
    const lines = linesOf(transcript)
    this.#lastLine = Math.max(1, lines.length)
    const start = lines.findIndex(({ text }) => text.length <= lineLimit && heading.test(withoutPrompt(plain(text))))
    this.#statements = statementsOf(start < 0 ? [] : lines.slice(start), command)
    this.next = this.#statements.next().value
  }

  /** Consumes the next statement if it equals `text`. */
  takes(text: string): boolean {
    if (this.next?.text !== text) return false
    this.#advance()
    return true
  }

  /** Consumes the next statement, whatever it says. */
  take(expected: string): string {
    const text = this.next?.text ?? this.refuse(expected)
    this.#advance()
    return text
  }

  /** Consumes the next statement, and throws unless it equals `text`. */
  expectText(text: string): void {
    if (!this.takes(text)) this.refuse(text)
  }

  /** Consumes the next statement if it matches. */
  match(pattern: RegExp): RegExpExecArray | undefined {
    const match = this.next && pattern.exec(this.next.text)
    if (!match) return undefined
    this.#advance()
    return match
  }

  /** Consumes the next statement, and throws unless it matches. */
  expect(pattern: RegExp, what: string): RegExpExecArray {
    return this.match(pattern) ?? this.refuse(what)
  }

  /** Throws if any statement is left. */
  expectEnd(): void {
    if (this.next) throw new NotUnderstood(this.next.line, `${quoted(this.next.text)} after the end of the output`)
  }

  /** Throws because the next statement is not the expected one. */
  refuse(expected: string): never {
    if (!this.next) throw new NotUnderstood(this.#lastLine, `the transcript ends before ${expected}`)
    throw new NotUnderstood(this.next.line, `expected ${expected}, not ${quoted(this.next.text)}`)
  }

  /** Throws because the statement just consumed is invalid. */
  reject(reason: string): never {
    throw new NotUnderstood(this.#taken?.line ?? this.#lastLine, reason)
  }

  #advance(): void {
    this.#taken = this.next
    this.next = this.#statements.next().value
  }
}

function* statementsOf(lines: Line[], command: string): Generator<Statement, undefined> {
  let afterBlank = false
  for (const { number, text: shown } of lines) {
    if (shown.length > lineLimit)
      throw new NotUnderstood(number, `a line of ${shown.length} characters: ${quoted(shown.trim())}`)
    const bare = plain(shown)
    if (bare === '') afterBlank = true
    const text = withoutPrompt(bare)
    if (text === '' || isNoise(text, command)) continue
    // oxlint-disable-next-line no-control-regex -- control characters are what we search for
    if (/[\u0000-\u001f\u007f-\u009f\ufffd]/.test(text))
      throw new NotUnderstood(number, `${quoted(text)} contains unprintable characters`)
    yield { line: number, text, indented: /^\s/.test(shown), afterBlank }
    afterBlank = false
  }
  return undefined
}

function plain(text: string): string {
  return text.replace(/\s+/g, ' ').trim()
}

/**
 * Strips the prompt from `>> ha_status` and from the forms that terminals and screenshots produce: `[>> ha_status`, `>>
 * ]`, `[>>]`, a trailing cursor.
 */
function withoutPrompt(text: string): string {
  const prompt = /^(?:\[?>>\]? ?)+/.exec(text)
  return prompt ? text.slice(prompt[0].length).replace(/ ?[\]█]$/, '') : text
}

/** True for the echoed command, login messages (each command runs under su) and separator lines. */
function isNoise(text: string, command: string): boolean {
  return text === command || endsOutput(text) || (/^[-=+| ]+$/.test(text) && /[-=]{2}/.test(text))
}
