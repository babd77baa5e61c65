// Picks what a person needs from a long output: the line that names the error, cut between words.
import { namesError } from './word-lists.ts'

/** The last line that names an error, or else the last one that has a word. psql ends its errors with a line of `^`. */
export function gistOf(output: string, characters = 200): string {
  const lines = linesWithWords(output)
  return cutAtWord(lines.findLast(line => namesError.test(line)) ?? lines.at(-1) ?? '', characters)
}

const longestLine = 500

/**
 * What a message may quote of a command that failed: at most one line of each stream. Reports get the message, and any
 * other line may have a secret. The last line of a longer standard output is data, unless it names an error.
 */
export function whyFailed(stdout: string, stderr = ''): string {
  const lines = linesWithWords(stdout)
  const said = lines.length > 1 ? lines.findLast(line => namesError.test(line)) : lines[0]
  const quoted = [cutAtWord(said ?? '', longestLine), gistOf(stderr, longestLine)].filter(Boolean)
  return quoted.length === 0 && lines.length > 0 ? `… (${lines.length} lines)` : quoted.join('\n')
}

/** At most that many characters, including the final ellipsis. Only a very long word is cut in two. */
export function cutAtWord(text: string, characters: number): string {
  return text.length <= characters ? text : `${text.slice(0, characters - 1).replace(/ \S{0,40}$/, ' ')}…`
}

function linesWithWords(output: string): string[] {
  return output
    .split(/[\r\n]+/)
    .filter(line => /[\p{L}\p{N}]/u.test(line) && !/^\s+at /.test(line))
    .map(line => line.trim())
}
