// Picks what a person needs from a long output: the line that names the error, cut between words.
import { namesError } from './word-lists.ts'

/** The last line that names an error, or else the last one that has a word. psql ends its errors with a line of `^`. */
export function gistOf(output: string, characters = 200): string {
  const lines = output
    .split(/[\r\n]+/)
    .filter(line => /[\p{L}\p{N}]/u.test(line) && !/^\s+at /.test(line))
    .map(line => line.trim())
  return cutAtWord(lines.findLast(line => namesError.test(line)) ?? lines.at(-1) ?? '', characters)
}

/** At most that many characters, including the final ellipsis. Only a very long word is cut in two. */
export function cutAtWord(text: string, characters: number): string {
  return text.length <= characters ? text : `${text.slice(0, characters - 1).replace(/ \S{0,40}$/, ' ')}…`
}
