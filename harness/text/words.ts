// Finds words in a text as a person does. Every `expect` and `absent` is matched by these rules.
import { displayed } from './displayed-text.ts'

/** Of the scripts that put spaces between words. */
const letter = String.raw`[\w\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}]`
const [startsWord, endsWord] = [new RegExp(`^${letter}`, 'u'), new RegExp(`${letter}$`, 'u')]

/** Matches whole words only: `node-1` is not in `node-10`, nor `active` in `inactive`. Any whitespace is one space. */
export function hasWords(text: string, words: string): boolean {
  const wanted = inOneLine(words)
  const before = startsWord.test(wanted) ? String.raw`(?<!${letter}-?|\d\.(?=\d))` : ''
  const after = endsWord.test(wanted) ? String.raw`(?!-?${letter}|(?<=\d)\.\d)` : ''
  return new RegExp(before + RegExp.escape(wanted) + after, 'u').test(inOneLine(text))
}

const negation = [
  String.raw`(?:\bnot|n['’]t|\bno longer)[ \t]+(?:yet[ \t]+)?`,
  String.raw`\b(?:non(?: è)?|pas|n['’]est plus|nicht) (?:(?:ancora|più|encore|mehr) )?`,
  '[不未非无無没沒][是再能可有法在]?',
].join('|')

/** Like `hasWords`, but `healthy` is not in `not healthy`, nor `正常` in `不正常`. */
export function affirms(text: string, words: string): boolean {
  const wanted = inOneLine(words)
    .split(' ')
    .map(RegExp.escape)
    .join(String.raw`\s+`)
  return hasWords(displayed(text).replaceAll(new RegExp(`(?:${negation})${wanted}`, 'gi'), '_'), words)
}

export function inOneLine(text: string): string {
  return displayed(text).replaceAll(/\s+/g, ' ').trim()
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
