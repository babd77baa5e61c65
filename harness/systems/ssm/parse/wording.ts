// Compares what SSM says by its words, whatever their letter case, punctuation and spacing.
import { isIP } from 'node:net'
import { notChecked, Unreadable } from '../../../unreadable.ts'
import { sayNames } from '../../../values/selection.ts'

/** `PCSD Status:` becomes `pcsd status`. */
export function plain(text: string): string {
  return (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join(' ')
}

/** The entry of `known` that has the words of this text. */
export function among<T extends string>(text: string, known: readonly T[]): T | undefined {
  return known.find(one => plain(one) === plain(text))
}

/** Where these words begin in the plain text; -1 if it lacks them. */
export function placeOf(words: string, text: string): number {
  return ` ${plain(text)} `.indexOf(` ${plain(words)} `)
}

/** The names and addresses in a text, without the brackets and marks around them. */
export function tokensOf(text: string): string[] {
  return text
    .split(/[\s()[\]<>,;="']+/)
    .map(token => (isIP(token) ? token : token.replace(/^[^\p{L}\p{N}]+|(?:\/\d+)?[^\p{L}\p{N}]*$/gu, '')))
    .filter(token => token !== '')
}

/** The value that all findings agree on. Throws `Unreadable` with `absent` if there is none. */
export function agreed<T extends string>(found: readonly T[], absent: string): T {
  const [value, ...others] = new Set(found)
  if (value === undefined) throw new Unreadable(absent)
  if (others.length > 0) throw new Unreadable(`it shows ${sayNames([value, ...others])}, not one value`)
  return value
}

/** A wording that differs from the document is named as not checked. */
export function otherWording(what: string, why: string): Unreadable {
  return notChecked(`${what} is not checked: ${why}`)
}
