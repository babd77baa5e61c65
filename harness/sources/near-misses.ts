// Recognizes an `absent` text that is missing from an output only because of how it is written.
import { displayed } from '../text/displayed-text.ts'
import type { NamedCheck } from './keys.ts'
import type { Output } from './output.ts'
import { filledIn, lineFilter, type Place } from './placeholders.ts'
import { quoted } from './text.ts'
import { hasWords } from '../text/words.ts'

export const absentIsText = 'is plain text, not a pattern; write alternatives as a list, such as [OFFLINE, Stopped]'

export function looksLikePattern(words: string): boolean {
  return /\S\|\S|\.[*+]|\\[sdw][*+]|^\^\w|^\\b/.test(words)
}

/** Set if an `absent` text would match as a pattern. It completes the sentence `node-1 …`. */
export function missedAsPattern(check: NamedCheck, output: Output, place: Place): string | undefined {
  // In a table, a bar is meant literally.
  const isTable = (words: string): boolean => words.includes('|') && output.text.includes('|')
  const missed = absentBy(check, output, place, (text, words) => !isTable(words) && matches(text, words))
  return missed && `showed a match for ${missed}, but \`absent\` ${absentIsText}`
}

/** Set if the output has an `absent` text in other capitals. It completes the sentence `node-1 …`. */
export function missedByCase(check: NamedCheck, output: Output, place: Place): string | undefined {
  const missed = absentBy(check, output, place, (text, words) => hasWords(text.toLowerCase(), words.toLowerCase()))
  return missed && `showed ${missed} in another letter case: add that spelling to \`absent\`, or \`ignore\` its line`
}

function absentBy(
  check: NamedCheck,
  { text, errors = '' }: Output,
  place: Place,
  has: (text: string, words: string) => boolean,
): string | undefined {
  const judged = displayed(`${text}\n${errors}`).split('\n').filter(lineFilter(check, place)).join('\n')
  const found = check.absent?.find(words => has(judged, filledIn(words, place)))
  return found && quoted(found)
}

function matches(text: string, words: string): boolean {
  const pattern = words.replaceAll(' | ', '|')
  try {
    return looksLikePattern(pattern) && Boolean(new RegExp(pattern, 'm').exec(text)?.[0])
  } catch {
    return false
  }
}
