// Compares the product's names and states without regard to letter case, spacing and punctuation.
import { Unreadable } from '../../../unreadable.ts'
import { quoted } from '../../transcripts/transcript.ts'
import type { XStatus } from './xstatus.ts'

/** Only the letters and digits, in lower case. */
export function plain(text: string): string {
  return text.toLowerCase().replaceAll(/[^\p{L}\d]/gu, '')
}

/** The one of `words` that the text is, in its documented spelling. */
export function wordIn<Word extends string>(text: string, words: readonly Word[]): Word | undefined {
  return words.find(word => plain(word) === plain(text))
}

/** Throws `Unreadable` unless the text is one of `words`. */
export function knownWord<Word extends string>(text: string, words: readonly Word[]): Word {
  const word = wordIn(text, words)
  if (word === undefined) throw unknownWord(text, words)
  return word
}

export function unknownWord(text: string, words: readonly string[]): Unreadable {
  return new Unreadable(`it shows ${quoted(text)}, which is none of ${words.join(', ')}`)
}

/** Throws `Unreadable` unless the text is a whole number. */
export function countIn(text: string): number {
  if (!/^(?:\d+|\d{1,3}(?:,\d{3})+)$/.test(text.trim())) throw new Unreadable(`${quoted(text)} is not a number`)
  return Number(text.replaceAll(',', ''))
}

/** Throws `Unreadable` unless there are values, and all are the same. */
export function onlyValue(values: string[], label: string): string {
  const [value, ...others] = new Set(values)
  if (value === undefined) throw new Unreadable(`it shows no ${label}`)
  if (others.length > 0) throw new Unreadable(`it shows several values for ${label}`)
  return value
}

/** The block's own values with one of these names, in the order of the names. Empty ones are left out. */
export function valuesCalled(block: XStatus, names: readonly string[]): string[] {
  return names.flatMap(name =>
    Object.entries(block).flatMap(([own, value]) =>
      typeof value === 'string' && value !== '' && plain(own) === plain(name) ? value : [],
    ),
  )
}

/** The blocks at any depth, each with its name, and each before those inside it. */
export function blocksIn(status: XStatus): [name: string, block: XStatus][] {
  return Object.entries(status).flatMap(([name, block]): [string, XStatus][] =>
    typeof block === 'string' ? [] : [[name, block], ...blocksIn(block)],
  )
}

/** The values of this name at any depth. */
export function valuesBelow(status: XStatus, name: string): string[] {
  return [status, ...blocksIn(status).map(([, block]) => block)].flatMap(block => valuesCalled(block, [name]))
}

/** Whether it has no value at any depth. */
export function isBlank(status: XStatus): boolean {
  return Object.values(status).every(value => (typeof value === 'string' ? value === '' : isBlank(value)))
}
