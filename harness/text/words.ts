// Finds words in a text as a person does. Every `expect` and `absent` is matched by these rules.
import { escapedWithIpv6 } from './address-pattern.ts'
import { displayed } from './displayed-text.ts'
import { negation, negativeValue, outOf } from './word-lists.ts'

/** Of the scripts that put spaces between words. An undecodable character may be one of them. */
const letter = String.raw`[\w\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\uFFFD]`
const [startsWord, endsWord] = [new RegExp(`^${letter}`, 'u'), new RegExp(`${letter}$`, 'u')]

/** Matches whole words only: `node-1` is not in `node-10`, nor `active` in `inactive`. Any whitespace is one space. */
export function hasWords(text: string, words: string): boolean {
  const wanted = comparable(words)
  const before = startsWord.test(wanted) ? String.raw`(?<!${letter}-?|\d\.(?=\d))` : ''
  const after = endsWord.test(wanted) ? String.raw`(?!-?${letter}|(?<=\d)\.\d)` : ''
  return new RegExp(before + escapedWithIpv6(wanted) + after, 'u').test(comparable(text))
}

/** In JSON, the space after a key is optional. */
function comparable(text: string): string {
  return inOneLine(text)
    .replaceAll(/" ?: ?/g, '": ')
    .trim()
}

/** The source of a pattern for what stands between a label and its value: `: `, ` = ` or a row of dots. */
export const afterLabel = String.raw`["']?[ \t]*(?:[=-]>|[:=?：]|(?:\. ?){2,}:?)[ \t]*["'[]?`

/** A thin `×` is left out, because it usually closes a message. */
export const cross = '[✗✘✖❌❎⛔🔴]\uFE0F?'

/** Like `hasWords`, but `healthy` is not in `not healthy` or `healthy: false`, nor `正常` in `不正常`. */
export function affirms(text: string, words: string): boolean {
  return hasWords(withoutDenials(text, words), words)
}

/** The text without the places where these words are negated, or are part of another number. */
export function withoutDenials(text: string, words: string): string {
  const wanted = spacedPattern(words)
  const denials = [
    `(?:${negation})${wanted}`,
    String.raw`${wanted}(?<=\p{L})${afterLabel}(?:${negativeValue}|${cross})(?![\w-]| \p{L})`,
    String.raw`(?<![^\n])[ \t]*${cross}[ \t]*${wanted}`,
    String.raw`(?<![^\s:=(])-(?=\d)${wanted}|${wanted}(?<=\d),\d{3}(?!\d)`,
    // `1 of 3 nodes` are not `3 nodes`.
    String.raw`(?<![\w./-])(?<part>\d+)(?: ${outOf} | ?/ ?)(?=\d+\s)(?!\k<part>\s)${wanted}(?<=\p{L})`,
    // Before a capitalized word or a label, "no" is more likely the previous cell of a table.
    ...(/^\p{Lu}\p{Ll}|[:=]|^\P{L}/u.test(words) ? [] : [String.raw`\bno ${wanted}`]),
  ]
  // The name of an XML element is the label of its text.
  const element = new RegExp(String.raw`<((?:\w+:)?${wanted})(\s[^<>]*)?>([^<]*)</\1>`, 'gu')
  return legible(text)
    .replaceAll(
      element,
      (_, name: string, attributes: string | undefined, value: string) =>
        `<${attributes ?? ''}>${name}: ${value.trim()}<>`,
    )
    .replaceAll(new RegExp(denials.join('|'), 'giu'), '_')
}

/** The source of a pattern that matches these words with any whitespace between them. */
export function spacedPattern(words: string): string {
  return inOneLine(words)
    .split(' ')
    .map(escapedWithIpv6)
    .join(String.raw`\s+`)
}

/** Characters without width are dropped, and an accent is one character with its letter. */
function legible(text: string): string {
  return displayed(text)
    .normalize()
    .replaceAll(/\p{Cf}/gu, '')
}

export function inOneLine(text: string): string {
  return legible(text).replaceAll(/\s+/g, ' ').trim()
}

/**
 * The source of a pattern that matches any of them. The longest comes first, since one may be a prefix of another. The
 * pattern appears in messages, where the output of RegExp.escape would be unreadable.
 */
export function alternatives(all: readonly string[]): string {
  return all
    .toSorted((a, b) => b.length - a.length)
    .map(word => word.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`).replaceAll(/\s+/g, String.raw`\s+`))
    .join('|')
}

/** The inverse of `alternatives`, for messages. Undefined if the pattern is more than a choice of words. */
export function wordsAmong(pattern: string): string[] | undefined {
  const words = pattern.split('|').map(word => word.replaceAll(String.raw`\s+`, ' ').replaceAll(/\\(.)/g, '$1'))
  return alternatives(words) === pattern ? words : undefined
}
