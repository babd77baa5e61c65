// Parses a console value. Text is quoted; numbers and choices are not.
import { NotUnderstood, quoted } from '../../transcripts/transcript.ts'

/** Removes the quotes. Throws `NotUnderstood` if the closing one is missing. */
export function valueOf(printed: string, line: number): string {
  if (!printed.startsWith('"')) return printed
  if (printed.length < 2 || !printed.endsWith('"'))
    throw new NotUnderstood(line, `a value is not closed: ${quoted(printed)}`)
  return printed.slice(1, -1)
}
