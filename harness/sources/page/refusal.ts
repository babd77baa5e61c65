// Finds the message by which a page refuses an action. Many do so with status 200, and keep the values in their form.
import type { Display } from '../../access/browser/display/display.ts'
import { maskedTextOf, textOf } from '../../access/browser/display/text.ts'
import { complaining } from '../../text/word-lists.ts'
import { affirms } from '../../text/words.ts'
import type { PageStep, Source } from '../keys.ts'
import { filledIn, type Place } from '../placeholders.ts'
import { selected } from '../conditions.ts'

/** The step that makes the change: the click after the last entry, or else the last one that acts. */
export function decidingStepOf(steps: PageStep[]): PageStep | undefined {
  const acting = steps.filter(step => !('waitFor' in step))
  const lastEntry = acting.findLastIndex(step => !('click' in step))
  return (lastEntry === -1 ? undefined : acting[lastEntry + 1]) ?? acting.at(-1)
}

/** A new error message. It does not count if an expected text is new too, which shows the effect. */
export function refusalOf(
  source: Source,
  { before, after }: Record<'before' | 'after', Display>,
  place: Place,
): string | undefined {
  const { expect = [], steps = [], ignore } = source
  const signs = [...expect, ...steps.slice(-1).flatMap(step => ('waitFor' in step ? step.waitFor : []))]
  const shows = (display: Display, words: string): boolean => affirms(textOf(display), filledIn(words, place))
  // If an expected text is missing, the step fails anyway.
  if (signs.some(words => !shows(before, words) || !shows(after, words))) return undefined
  const known = errorsOn(before).map(withoutNumbers)
  return errorsOn(after).find(
    line => !known.includes(withoutNumbers(line)) && selected(line, ignore ? { ignore } : {}, { place }) !== '',
  )
}

function errorsOn(display: Display): string[] {
  const errors = display.pieces.filter(
    ({ text, part, row, isUnseen }) =>
      !isUnseen && !row && complaining.test(text) && part.around.some(({ isNotice }) => isNotice),
  )
  const lines = textOf(display).split('\n')
  return maskedTextOf(display)
    .split('\n')
    .filter((_, at) => errors.some(({ text }) => lines[at]?.includes(text.trim())))
}

/** A standing alarm may count its age. */
function withoutNumbers(line: string): string {
  return line.replaceAll(/\d+/g, '')
}
