// @ts-check
// Formats the page's own phrases, which the server sends in the dashboard's language, and its times and counts.

import { IntlMessageFormat } from 'intl-messageformat'

/** @import { Say } from '../phrases.ts' */

/** @type {Map<string, IntlMessageFormat>} */
let formats = new Map()
let language = 'en'

/** @param {{ words: Record<string, string>, language: string }} sent */
export function speak(sent) {
  language = sent.language
  formats = new Map(
    Object.entries(sent.words).map(([key, template]) => [
      key,
      new IntlMessageFormat(template, language, undefined, { ignoreTag: true }),
    ]),
  )
}

/** Falls back to the key until the server has sent the phrases. @type {Say} */
export const say = (phrase, values) => String(formats.get(phrase)?.format(values) ?? phrase.replaceAll('-', ' '))

/**
 * A measured time has the same digits as in the reports, a running one has 1, and a limit 0.
 * @param {number} ms @param {number} [digits]
 */
export function sayMs(ms, digits = 2) {
  const figure = (/** @type {number} */ value, /** @type {number} */ digits) =>
    value.toLocaleString(language, { minimumFractionDigits: digits, maximumFractionDigits: digits || 2 })
  if (ms < 1000) return `${figure(Math.round(ms), 0)} ms`
  if (ms < 60_000) return `${figure(ms / 1000, digits)} s`
  if (digits === 2) return `${figure(ms / 1000, 1)} s`
  const seconds = Math.floor((ms % 60_000) / 1000)
  return `${Math.floor(ms / 60_000)} min${seconds === 0 ? '' : ` ${seconds} s`}`
}

/** @param {number} count */
export function sayCount(count) {
  return count.toLocaleString(language)
}

/** The same format as in the reports. @param {string} utc */
export function sayDate(utc) {
  return `${utc.slice(0, 10)} ${utc.slice(11, 16)} UTC`
}

/** @param {number} ms */
export function sayClock(ms) {
  const seconds = Math.max(0, Math.floor(ms / 1000))
  const two = (/** @type {number} */ value) => String(value).padStart(2, '0')
  const hours = Math.floor(seconds / 3600)
  return `${hours > 0 ? `${hours}:` : ''}${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`
}

/** `5.10 step 2: TEXT` @param {{ case: string, number: number }} step @param {string} text */
export function sayNumbered({ case: id, number }, text) {
  return say('numbered-step', { id, number, text })
}

/** Marks a result that rests on a person's word. @param {string} text @param {{ attestedBy?: string }} step */
export function sayAttested(text, { attestedBy: by }) {
  return by === undefined ? text : `${text} (${say('attested-by', { by })})`
}
