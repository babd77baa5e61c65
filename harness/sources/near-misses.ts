// Recognizes an `absent` text that is missing from an output only because of how it is written.
import { ending } from '../text/word-lists.ts'
import { isIPv6 } from 'node:net'
import { normalized } from '../text/ip-address.ts'
import type { Source } from './keys.ts'
import { patternOfLabel, withoutEmptyFields } from './labels.ts'
import { filledIn, type Place } from './placeholders.ts'
import { quoted } from './text.ts'
import { spacedPattern } from '../text/words.ts'
import { UserPattern } from '../text/user-pattern.ts'

export const absentIsText = 'is plain text, not a pattern; write alternatives as a list, such as [OFFLINE, Stopped]'

export function looksLikePattern(words: string): boolean {
  return /\S\|\S|\.[*+]|\\[sdw][*+]|^\^\w|^\\b/.test(words)
}

/** Set if a person would say that the output has an `absent` text. It completes the sentence `node-1 …`. */
export function nearMissIn(
  output: string,
  { absent = [], expect = [], ignore = [] }: Source,
  place: Place,
): string | undefined {
  // What the source expects is not what it forbids: `Errors: 0` is no near miss of `Error`. Columns stay aligned.
  const text = expect.reduce(
    (rest, words) =>
      rest.replaceAll(new RegExp(spacedPattern(filledIn(words, place)), 'g'), found =>
        found.replaceAll(/[^\s:=]/g, '~'),
      ),
    output,
  )
  const reported = withoutEmptyFields(text)
  for (const words of absent.map(written => filledIn(written, place))) {
    const spelling = isIPv6(words) ? withPortIn(text, words) : otherSpellingIn(reported, words)
    if (spelling !== undefined) return sayNearMiss(spelling, words, reported, ignore)
    if (isMeantAsSeveral(reported, words)) return `showed a match for ${quoted(words)}, but \`absent\` ${absentIsText}`
  }
  return undefined
}

/** A label in `absent` would fail the check on every cluster. */
function sayNearMiss(spelling: string, words: string, text: string, ignore: string[]): string {
  const close = `is close to ${quoted(words)}`
  const label = patternOfLabel(spelling, text.split('\n').find(line => line.includes(spelling)) ?? '')
  if (label === undefined)
    return `showed ${quoted(spelling)}, which ${close}: if it is a bad state, add it to \`absent\`, or else \`ignore\` its line`
  const edit = ignore.length > 0 ? `add '${label}' to \`ignore\`` : `add \`ignore: '${label}'\``
  return `showed ${quoted(spelling)} in a label, which ${close}: if that line is harmless, ${edit}`
}

/** `2001:db8::10:443` is another address, or this one with a port. */
function withPortIn(text: string, address: string): string | undefined {
  return text.match(/[\w:]+/g)?.find(word => normalized(word.replace(/:\d{2,4}$/, '')) === normalized(address))
}

/** It finds other capitals, accents, punctuation and endings, and a part of a compound such as `link-down`. */
function otherSpellingIn(output: string, words: string): string | undefined {
  const text = withoutAccents(output)
  const parts = withoutAccents(words).match(/\d+(?:[.:]\d+)+|\[[x ]\]|[\p{L}\d]+/gu)
  if (!parts) return undefined
  // A line may be wrapped in the middle of a word.
  const spelt = parts.map(part => Array.from(part, RegExp.escape).join('\\n?')).join(String.raw`[^\p{L}\d]{0,80}`)
  for (const { 0: found, index } of text.matchAll(new RegExp(spelt, 'giu'))) {
    const end = index + found.length
    const before = /[\p{L}\d_.-]*$/u.exec(text.slice(Math.max(0, index - longestWord), index))?.[0] ?? ''
    const after = /^[\p{L}\d_.-]*/u.exec(text.slice(end, end + longestWord))?.[0] ?? ''
    // A short prefix makes another word: `inactive`, `default`.
    const isCompound = /\p{L}{4}$/u.test(before) && /^\p{L}{4}/u.test(found)
    const isInflected = ending.test(after) && /\p{L}{4}$/u.test(found)
    if ((isCompound || !areJoined(before, found)) && (isInflected || !areJoined(found, after)))
      return before + found + after
  }
  return undefined
}

const longestWord = 40

/** Whether they are one number, or one word without a capital that starts its second part. */
function areJoined(left: string, right: string): boolean {
  if (/\d\.?$/.test(left) && /^\.?\d/.test(right)) return true
  const border = left.slice(-1) + right.slice(0, 1)
  return /^\p{LC}{2}$/u.test(border) && !/^\p{Ll}\p{Lu}$/u.test(border)
}

function withoutAccents(text: string): string {
  return text.normalize('NFKD').replaceAll(/\p{M}/gu, '')
}

function isMeantAsSeveral(text: string, words: string): boolean {
  // In a table, a bar is meant literally.
  if (words.includes('|') && text.includes('|')) return false
  const parts = words.split(/[,;，、；]| or |(?<=\p{L}) ?\/ ?(?=\p{L})/u).map(part => part.trim())
  // In `Gi0/1 is down, line protocol is down`, the comma is the product's.
  const isList = parts.length > 1 && parts.every(part => /^\p{L}\S*(?: \S+)?$/u.test(part))
  return matches(text, words) || (isList && parts.some(part => otherSpellingIn(text, part) !== undefined))
}

function matches(text: string, words: string): boolean {
  const pattern = words.replaceAll(' | ', '|')
  try {
    return looksLikePattern(pattern) && Boolean(new UserPattern(pattern, 'm').exec(text)?.[0])
  } catch {
    return false
  }
}
