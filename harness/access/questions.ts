// Detects a console's unexpected questions, such as a password change or a confirmation, so that the next command is
// not taken as the answer.
import { AccessError } from '../access.ts'
import { question } from '../text/word-lists.ts'

/** A question counts only after it has stayed this long, as output arrives in pieces. */
export const standsMs = 4_000

// The prompts of more(1), less(1) and the pagers of network devices.
export const pager = /^(?:<?-+ ?\(?more\)? ?-+>?.*|.*--more--.*|\(END\)|.* \(END\)|lines \d+-\d+.*|:)$/i

/** The question in a terminal's last line, or undefined if it has none. */
export function questionIn(line: string): string | undefined {
  const text = line.trim()
  return question.test(text) || pager.test(text) ? text : undefined
}

/** Whether the line is the question that has these words. It may go on, as with `[y/N]`. */
export function asks(line: string, words: string): boolean {
  const [shown, wanted] = [line.trim().toLowerCase(), words.trim().toLowerCase()]
  return shown.endsWith(wanted) || (shown.includes(wanted) && (/[:?\])]$/.test(shown) || question.test(shown)))
}

/** `console` names it in the error: `admin@node-1: the console`. */
export function unexpected(console: string, asked: string): AccessError {
  return new AccessError('question', `${console} asks ${JSON.stringify(asked)}, and nothing was typed there`)
}
