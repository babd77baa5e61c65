// Finds a line that has the words of an `extract` pattern without its value, as `Lag: NaN` has for `Lag: (\d+)`.
import { isPattern } from '../text/pattern-dialects.ts'
import { UserPattern } from '../text/user-pattern.ts'
import { shortened, type Skipped } from './selection.ts'

export function unmatchedLabel(text: string, extract: string): Skipped | undefined {
  const label = labelIn(extract)
  if (label === undefined) return undefined
  const matches = [...text.matchAll(new UserPattern(extract, 'gm'))].values()
  let match = matches.next().value
  for (const { 0: words, index } of text.matchAll(new UserPattern(label, 'gm'))) {
    while (match && match.index + match[0].length <= index) match = matches.next().value
    if (match && match.index < index + words.length) continue
    const said = `showed "${shortened(words)}" without a value that \`extract\` matches`
    return { said, advice: '`ignore` that line' }
  }
  return undefined
}

/** The part of the pattern before its first group, or else that after it, if it has a word. */
function labelIn(extract: string): string | undefined {
  const tokens: string[] = extract.match(/\\.|\[(?:\\.|[^\]\\])*\]|\(\?(?:[:=!]|<[=!])|./gs) ?? []
  const start = tokens.indexOf('(')
  let [end, depth] = [start + 1, 1]
  for (; depth > 0 && end < tokens.length; end++)
    depth += tokens[end]!.startsWith('(') ? 1 : -Number(tokens[end] === ')')
  // Without a value, the line may end before the space or the bracket.
  const last = tokens.slice(0, start).findLastIndex(token => !/^(?:[ "'*+?]|\\[st([])$/.test(token))
  const before = tokens.slice(0, last + (/^[*+?]$/.test(tokens[last + 1] ?? '') ? 2 : 1)).join('')
  const after = tokens.slice(end).join('')
  const hasWord = (part: string): boolean => /\p{L}{2}/u.test(part.replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]/g, ' '))
  const label = [before, after].find(part => hasWord(part) && isPattern(part))
  return label && (/[a-z]$/i.test(label) ? `${label}\\b` : label)
}
