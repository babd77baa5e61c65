// The words and icons for results. Each result has a word and a shape, so that colour is never the only cue.
import type { Outcome } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'
import type { DataLoss, Tally } from '../../harness/presentation.ts'
import { sayMs, saySeconds } from '../../harness/time/duration.ts'
import type { Reason } from '../model.ts'
import type { Ending } from '../run-file.ts'
import { count, precise } from '../say.ts'
import { html, type Markup } from './markup.ts'

export type Tone = Ending | Outcome | 'none'

export const endingWords: Record<Ending, string> = {
  pass: message('result.passed', 'Passed'),
  fail: message('result.failed', 'Failed'),
  inconclusive: message('result.inconclusive', 'Inconclusive'),
  skipped: message('result.skipped', 'Skipped'),
  unfit: message('result.not-started', 'Not started'),
  unhealed: message('result.not-healed', 'Not healed'),
  interrupted: message('result.interrupted', 'Interrupted'),
}
export const checkWords: Record<Outcome | 'none', string> = {
  pass: endingWords.pass,
  fail: endingWords.fail,
  unknown: endingWords.inconclusive,
  none: message('result.not-run', 'Not run'),
}
export const rowWords: Record<Outcome | 'none', string> = {
  ...checkWords,
  pass: message('result.proven', 'Verified'),
}

export const icons = html`<svg width="0" height="0" class="icons" aria-hidden="true"><defs>
<symbol id="i-pass" viewBox="0 0 16 16"><circle cx="8" cy="8" r="8" fill="currentColor"/><path d="M4.2 8.3l2.6 2.6 5-5.4" fill="none" class="on" stroke-width="2"/></symbol>
<symbol id="i-fail" viewBox="0 0 16 16"><path d="M5 0h6l5 5v6l-5 5H5l-5-5V5z" fill="currentColor"/><path d="M5 5l6 6M11 5l-6 6" class="on" stroke-width="2"/></symbol>
<symbol id="i-unknown" viewBox="0 0 16 16"><path d="M8 .6L16 15.2H0z" fill="currentColor"/><path d="M8 5.4v5M8 11.6v1.9" class="on" stroke-width="2"/></symbol>
<symbol id="i-none" viewBox="0 0 16 16"><circle cx="8" cy="8" r="7" fill="none" stroke="currentColor" stroke-width="2"/><path d="M4.5 8h7" stroke="currentColor" stroke-width="2"/></symbol>
</defs></svg>`

export const shapes: Record<Tone, string> = {
  pass: 'pass',
  fail: 'fail',
  unhealed: 'fail',
  unknown: 'unknown',
  inconclusive: 'unknown',
  unfit: 'unknown',
  interrupted: 'unknown',
  skipped: 'none',
  none: 'none',
}

export function icon(tone: Tone): Markup {
  return html`<svg class="icon" aria-hidden="true"><use href="#i-${shapes[tone]}"/></svg>`
}

export function word(tone: Tone, text: string): Markup {
  return html`<span class="word ${tone}">${icon(tone)} ${text}</span>`
}

const shownReasons = 8

/** `beside` adds something to the title of a check. */
export function reasonList(reasons: Reason[], beside?: (reason: Reason) => Markup | false): Markup | false {
  return (
    reasons.length > 0 &&
    html`<ul class="reasons">${reasons.slice(0, shownReasons).map(reason => html`<li>${reason.check && html`<b>${reason.title} <code>${reason.check}</code>${beside?.(reason)}</b>`}${reason.why}</li>`)}${reasons.length > shownReasons && html`<li>and ${reasons.length - shownReasons} more, below</li>`}</ul>`
  )
}

export function shortened(text: string, characters: number): string {
  return text.length > characters ? `${text.slice(0, characters)}…` : text
}

export function sayDate(utc: string): string {
  return `${utc.slice(0, 10)} ${utc.slice(11, 19)} UTC`
}

export function sayLength(ms: number): string {
  const seconds = Math.round(ms / 1000)
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`
}

export function sayMoment(ms: number): string {
  return saySeconds(ms, ms < 10_000 ? 2 : 1)
}

/** `2 of 703`, or `not read back`. */
export function sayLost({ lost, acknowledged }: Tally): string {
  if (lost === null) return acknowledged === 0 ? '–' : 'not read back'
  return `${lost.length} of ${acknowledged.toLocaleString('en')}`
}

/** The results of all writes that clients attempted. */
export function tallyPart({ thing, acknowledged, refused, unknown, lost, staleCopies, dataLoss }: Tally): Markup {
  const others = [
    ...(staleCopies ? [`some that clients can read are missing on ${staleCopies.join(', ')}`] : []),
    ...(refused > 0 ? [`${refused.toLocaleString('en')} refused`] : []),
    ...(unknown > 0 ? [`${unknown.toLocaleString('en')} got no response, so they may or may not exist`] : []),
  ]
  return html`<p>${count(acknowledged, thing)} acknowledged. ${fateOf(lost, dataLoss)}${dataLoss && ` Data loss: ${sayDataLoss(dataLoss)}.`}${others.length > 0 && ` Also: ${others.join('; ')}.`}</p>`
}

export function sayDataLoss({ ms, limitMs }: DataLoss): string {
  return `${precise(ms)} of writes; limit ${sayMs(limitMs)}`
}

const namedLost = 12

function fateOf(lost: string[] | null, dataLoss: DataLoss | undefined): Markup | string {
  if (lost === null) return 'They were not read back.'
  if (lost.length === 0) return 'None was lost.'
  return html`<b class="${dataLoss?.accepted ? 'pass' : 'fail'} word">${lost.length} of them lost</b>: ${lost.slice(0, namedLost).join(', ')}${lost.length > namedLost && ` and ${lost.length - namedLost} more`}.`
}
