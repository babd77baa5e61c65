// Renders a recorded transcript as a terminal would show it, keeping the recording's line numbers.

/** Thrown if a product's output cannot be parsed with certainty. Haywire never guesses. */
export class NotUnderstood extends Error {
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
  return lines.map((text, index) => ({ number: index + 1, text: asShown(text) }))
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

// Matches CSI sequences (colours, erasing, cursor movement); OSC, DCS, SOS, PM and APC sequences that end on the same
// line; and two-character sequences.
// oxlint-disable-next-line no-control-regex -- control characters are what we search for
const controlSequence =
  /(?:\u001b\[|\u009b)([0-?]*)[ -/]*([@-~])|\u001b[\]PX^_][^\u0007\u001b]*(?:\u0007|\u001b\\)|\u001b[ -/]*[0-OQ-WYZ\\`-~]/y

/**
 * Applies the control characters in a line, in linear time. Invalid ones (a NUL, an incomplete sequence) are kept, so
 * that the parser rejects the line.
 */
function asShown(line: string): string {
  // oxlint-disable-next-line no-control-regex -- control characters are what we search for
  if (!/[\u0007\u0008\u000d\u000e\u000f\u001b\u009b]/.test(line)) return line
  const cells: string[] = []
  let cursor = 0
  for (let index = 0; index < line.length; index += 1) {
    const character = line.charAt(index)
    controlSequence.lastIndex = index
    const sequence = character === '\u001b' || character === '\u009b' ? controlSequence.exec(line) : null
    if (sequence) {
      cursor = obey(sequence[2], sequence[1] ?? '', cells, cursor)
      index += sequence[0].length - 1
    } else if (character === '\r') cursor = 0
    else if (character === '\b') cursor = Math.max(0, cursor - 1)
    // The bell, and the shifts between character sets that some terminals put after a colour.
    else if (!'\u0007\u000e\u000f'.includes(character)) {
      cells[cursor] = character
      cursor += 1
    }
  }
  return cells.join('')
}

/** Applies a sequence that moves the cursor or erases text. Others (colours, titles, modes) do not change the text. */
function obey(final: string | undefined, parameters: string, cells: string[], cursor: number): number {
  const count = Math.max(1, Number.parseInt(parameters, 10) || 1)
  if (final === 'D') return Math.max(0, cursor - count)
  if (final === 'C') return Math.min(cells.length, cursor + count)
  if (final === 'G') return Math.min(cells.length, count - 1)
  if (final === 'K' && (parameters === '' || parameters === '0')) cells.length = Math.min(cells.length, cursor)
  if (final === 'K' && parameters === '2') cells.fill(' ')
  return cursor
}
