// Tells the answer of a console or a page from an error message that Haywire does not know.
import type { Source } from '../../target/keys/source.ts'
import { trouble } from '../../text/word-lists.ts'
import { hasWords } from '../../text/words.ts'

/**
 * Whether the answer shows that a fault is gone, and not merely lacks the fault's text. It must have a text of
 * `absent`, or else most labels of the `usual` answer from before the fault, and no new word for trouble.
 */
export function isFamiliar(answer: string, { expect = [], absent = [] }: Source, usual: string | undefined): boolean {
  if (usual === undefined || absent.some(words => hasWords(answer, words))) return true
  const [now, before] = [answer.toLowerCase(), usual.toLowerCase()]
  const signs = [...(now.match(trouble) ?? []), ...expect.map(words => words.toLowerCase())]
  if (signs.some(words => now.includes(words) && !before.includes(words))) return false
  const [labels, known] = [labelsIn(now), labelsIn(before)]
  return known.size === 0 ? labels.size === 0 : 2 * known.intersection(labels).size > known.size
}

/** What each line starts with, up to a colon or else its first word. */
function labelsIn(text: string): Set<string> {
  const lines = text.replaceAll(/\d+/g, '0').split('\n')
  return new Set(lines.flatMap(line => /^[^:=：]{1,40}[:=：]|^\S+/.exec(line.trim())?.[0] ?? []))
}
