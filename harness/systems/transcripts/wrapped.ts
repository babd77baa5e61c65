// Rejoins long lines that a terminal wrapped, possibly in the middle of a word, before the transcript was saved.
import { linesOf, NotUnderstood } from './transcript.ts'

/** The narrowest terminal width that we assume, in characters. */
const narrowest = 80

/**
 * Parses the transcript as it is. If that fails, tries again with wrapped lines rejoined. Throws NotUnderstood with the
 * line number in the original transcript.
 */
export function readWrapped<T>(transcript: string, read: (transcript: string) => T): T {
  try {
    return read(transcript)
  } catch (error) {
    // Joining lines cannot repair a truncated transcript.
    if (!(error instanceof NotUnderstood) || error.line >= linesOf(transcript).length) throw error
    for (const rejoined of unbroken(transcript))
      try {
        return read(rejoined)
      } catch {
        // The error about the original transcript is the more useful one.
      }
    throw error
  }
}

/** A list item or an indented line never continues the previous line. */
function begins(line: string | undefined): boolean {
  return line === undefined || /^\s*\* |^ {2}/.test(line)
}

/** Assumes that the longest lines filled the terminal's width, and joins each with the line after it. */
function unbroken(transcript: string): string[] {
  const lines = linesOf(transcript).map(({ text }) => text)
  const width = Math.max(...lines.map(({ length }) => length))
  if (width < narrowest) return []
  const joined = (shortest: number): string =>
    lines
      .map((line, index) => (line.length < shortest || begins(lines[index + 1]) ? `${line}\n` : line.padEnd(width)))
      .join('')
  // An editor may have removed a trailing space.
  return [joined(width), joined(width - 1)]
}
