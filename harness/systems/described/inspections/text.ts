// Finds words and nodes in what a command or page shows, and prepares that text for messages and evidence.
import { stripVTControlCharacters } from 'node:util'
import type { TargetNode } from '../../../target.ts'

/** Matches whole words only: `node-1` is not in `node-10`, nor `active` in `inactive`. Any whitespace is one space. */
export function hasWords(text: string, words: string): boolean {
  const wanted = inOneLine(words)
  const before = /^\w/.test(wanted) ? String.raw`(?<!\w|\w-|\d\.(?=\d))` : ''
  const after = /\w$/.test(wanted) ? String.raw`(?!\w|-\w|(?<=\d)\.\d)` : ''
  return new RegExp(before + wanted.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&') + after).test(inOneLine(text))
}

/** The node whose name or address is in the text, such as `rabbit@node-1`, if there is exactly one. */
export function nodeIn(text: string, nodes: readonly Pick<TargetNode, 'name' | 'addresses'>[]): string | undefined {
  const [node, other] = nodes.filter(({ name, addresses }) =>
    [name, ...Object.values(addresses)].some(words => hasWords(text, words)),
  )
  return other ? undefined : node?.name
}

/** What the first group of each match names: `node-1`, or `node-1 and node-2`. Undefined if nothing matches. */
export function primaryIn(text: string, pattern: string, nodes: readonly TargetNode[]): string | undefined {
  const named = [...printable(text).matchAll(new RegExp(pattern, 'gm'))].flatMap(([, group]) =>
    group ? (nodeIn(group, nodes) ?? quoted(group)) : [],
  )
  return [...new Set(named)].sort().join(' and ') || undefined
}

/** Without colours and control characters. */
export function printable(text: string): string {
  return stripVTControlCharacters(text).replaceAll(/[^\P{Cc}\n\t]/gu, '')
}

const quotedCharacters = 160

/** The start of a text in quotes, on one line. */
export function quoted(text: string): string {
  const line = inOneLine(text)
  return `"${line.length > quotedCharacters ? `${line.slice(0, quotedCharacters)}…` : line}"`
}

/** The line that shares most words with `wanted`, or the whole text if none shares any. */
export function nearestLine(text: string, wanted: string): string {
  const words = wanted.toLowerCase().match(/\p{L}{3,}/gu) ?? []
  const lines = text.split('\n')
  const shared = lines.map(line => words.filter(word => line.toLowerCase().includes(word)).length)
  const most = shared.reduce((a, b) => Math.max(a, b), 0)
  return most === 0 ? text : (lines[shared.indexOf(most)] ?? text)
}

function inOneLine(text: string): string {
  return printable(text).replaceAll(/\s+/g, ' ').trim()
}
