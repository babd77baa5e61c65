// Performs a source's `steps`, `loginSteps` and `logoutSteps` on a page.
import type { PageReader } from '../../access/browser/page-reader.ts'
import { readSecret } from '../../access/secrets.ts'
import type { Dialogs } from '../../access/browser/dialogs.ts'
import { matching } from '../../access/browser/display/choose.ts'
import type { Display } from '../../access/browser/display/display.ts'
import { textOf } from '../../access/browser/display/text.ts'
import { changeWords, loginWords, logoutWords } from '../../text/word-lists.ts'
import type { PageStep } from '../keys.ts'
import { filledIn, type Place } from '../placeholders.ts'
import { affirms, alternatives, hasWords } from '../../text/words.ts'

/** A step of a built-in product's login, whose field or button has one of these labels. */
export type LabelledStep = PageStep & { labels?: readonly string[] }

interface Acting {
  reader: PageReader
  dialogs: Dialogs
  place: Place
  signal: AbortSignal
  /** all steps, of which this is one */
  steps: PageStep[]
}

export async function take(step: PageStep, acting: Acting): Promise<void> {
  const { dialogs, place } = acting
  const confirm = 'click' in step ? step.confirm : undefined
  dialogs.expect(confirm === undefined ? undefined : question => hasWords(question, filledIn(confirm, place)))
  await perform(step, acting).finally(() => dialogs.throwIfDeclined())
}

async function perform(step: PageStep, { reader, place, signal, steps }: Acting): Promise<void> {
  const at = (text: string): string => filledIn(text, place)
  const where = 'beside' in step && step.beside ? { beside: at(step.beside) } : {}
  if ('fill' in step) {
    const value = typeof step.with === 'string' ? at(step.with) : readSecret(step.with.secret)
    const { enter = false } = step
    const next = steps.slice(steps.indexOf(step) + 1).find(one => !('waitFor' in one))
    const picks = next !== undefined && 'click' in next && at(next.click).toLowerCase().includes(value.toLowerCase())
    await reader.fill(labelOf(step) ?? step.fill, value, signal, { enter, onlyTypes: enter || picks })
  } else if ('click' in step) {
    await reader.press(labelOf(step) ?? at(step.click), signal, where)
  } else if ('untick' in step) await reader.tick(at(step.untick), signal, false, where)
  else if ('tick' in step) await reader.tick(at(step.tick), signal, true, where)
  else {
    const words = at(step.waitFor)
    await reader.untilDisplayed(`the text ${words}`, display => affirms(textOf(display), words), signal)
  }
}

/** The step that sends the login form: the last field, or the first click after it. */
export function sendingStepOf(steps: PageStep[]): PageStep | undefined {
  const rest = steps.slice(steps.findLastIndex(step => 'fill' in step))
  return rest.find(step => 'click' in step || ('fill' in step && step.enter)) ?? rest[0]
}

export function isPossible(step: PageStep, display: Display): boolean {
  if ('waitFor' in step) return hasWords(textOf(display), step.waitFor)
  if ('fill' in step) return matching({ action: 'fill', name: labelOf(step) ?? step.fill }, display).length > 0
  if ('click' in step) return matching({ action: 'click', name: labelOf(step) ?? step.click }, display).length > 0
  return matching({ action: 'tick', name: 'tick' in step ? step.tick : step.untick }, display).length > 0
}

/** A form that adds a user or changes a password has the same fields, and must not get the login. */
export function isLoginForm(loginSteps: PageStep[], display: Display): boolean {
  const [first] = loginSteps
  if (!first || !isPossible(first, display)) return false
  const offers = (name: RegExp): boolean => matching({ action: 'click', name }, display).length > 0
  const sending = sendingStepOf(loginSteps)
  if (offers(loginWords)) return true
  if (offersLogout(display)) return false
  return (sending !== undefined && 'click' in sending && isPossible(sending, display)) || !offers(changeWords)
}

export function offersLogout(display: Display): boolean {
  return matching({ action: 'click', name: logoutWords }, display).length > 0
}

function labelOf({ labels }: LabelledStep): RegExp | undefined {
  return labels && new RegExp(`(?:${alternatives(labels)})`, 'i')
}
