// Renders a recorded transcript as a terminal would show it, keeping the recording's line numbers.
import { displayedLine } from '../../text/displayed-text.ts'
import { Unreadable } from '../../unreadable.ts'

/** Thrown if a product's output cannot be parsed with certainty. Haywire never guesses. */
export class NotUnderstood extends Unreadable {
  override name = 'NotUnderstood'
  /** The line number in the original transcript, starting at 1. */
  readonly line: number
  readonly reason: string

  constructor(line: number, reason: string) {
    super(`not understood: line ${line}: ${reason}`)
    this.line = line
    this.reason = reason
  }
}

export interface Line {
  /** Starts at 1. */
  number: number
  /** The text as a terminal shows it, without colours, backspaces or carriage returns. */
  text: string
}

export function linesOf(transcript: string): Line[] {
  const lines = transcript.split('\n')
  if (lines.at(-1) === '') lines.pop()
  return lines.map((text, index) => ({ number: index + 1, text: displayedLine(text) }))
}

/** Trims the line. Throws NotUnderstood if it contains unprintable characters. */
export function trimmed({ number, text }: Line): Line {
  // oxlint-disable-next-line no-control-regex -- control characters are what we search for
  if (/[\u0000-\u0008\u000a-\u001f\u007f-\u009f\ufffd]/.test(text))
    throw new NotUnderstood(number, `${quoted(text.trim())} contains unprintable characters`)
  return { number, text: text.trim() }
}

/** Quotes a text for a message: shortened, and with control characters escaped. */
export function quoted(text: string): string {
  const start = text.slice(0, quotedLimit)
  // JSON leaves DEL and the C1 controls as they are.
  // oxlint-disable-next-line no-control-regex -- control characters are what we search for
  const harmless = JSON.stringify(start).replace(
    /[\u007f-\u009f]/g,
    character => `\\u00${character.charCodeAt(0).toString(16)}`,
  )
  return start.length < text.length ? `${harmless}…` : harmless
}

const quotedLimit = 80
