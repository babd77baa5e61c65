// Performs a source's `steps` and `loginSteps` on a page.
import type { PageReader } from '../../access/browser/page-reader.ts'
import { readSecret } from '../../access/secrets.ts'
import type { Seen } from '../../access/browser/page-query.ts'
import type { PageStep } from '../keys.ts'
import { filledIn, type Place } from '../placeholders.ts'
import { textOf } from './page-text.ts'
import { hasWords, alternatives } from '../../text/words.ts'

/** A step of a built-in product's login, whose field or button has one of these labels. */
export type LabelledStep = PageStep & { labels?: readonly string[] }

export async function take(step: PageStep, reader: PageReader, place: Place, signal: AbortSignal): Promise<void> {
  const at = (text: string): string => filledIn(text, place)
  if ('fill' in step) {
    const value = typeof step.with === 'string' ? at(step.with) : readSecret(step.with.secret)
    await reader.fill(labelOf(step) ?? step.fill, value, signal, { enter: step.enter ?? false })
  } else if ('click' in step) {
    const { click, beside, confirm } = step
    await reader.confirming(
      question => confirm !== undefined && hasWords(question, at(confirm)),
      () => reader.press(labelOf(step) ?? at(click), signal, beside ? { beside: at(beside) } : {}),
    )
  } else if ('untick' in step) await reader.tick(at(step.untick), signal, false)
  else if ('tick' in step) await reader.tick(at(step.tick), signal)
  else {
    const words = at(step.waitFor)
    await reader.until(`the text ${words}`, seen => hasWords(textOf(seen), words) || undefined, signal)
  }
}

/** The step that sends the login form: the last field, or the first click after it. */
export function sendingStepOf(steps: PageStep[]): PageStep | undefined {
  const rest = steps.slice(steps.findLastIndex(step => 'fill' in step))
  return rest.find(step => 'click' in step || ('fill' in step && step.enter)) ?? rest[0]
}

export function isPossible(step: PageStep, seen: Seen): boolean {
  if ('fill' in step) return seen.field(labelOf(step) ?? step.fill) !== undefined
  if ('waitFor' in step) return hasWords(textOf(seen), step.waitFor)
  return seen.shows('click' in step ? step.click : 'tick' in step ? step.tick : step.untick)
}

function labelOf({ labels }: LabelledStep): RegExp | undefined {
  return labels && new RegExp(`(?:${alternatives(labels)})`, 'i')
}
