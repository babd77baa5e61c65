// Finds words and nodes in what a command or page shows, and prepares that text for messages and evidence.
import { namesOf, type TargetNode } from '../target/target.ts'
import { displayed } from '../text/displayed-text.ts'
import { hasWords, inOneLine } from '../text/words.ts'
import { listAround, needsSeveral } from './primary-names.ts'
import { UserPattern } from '../text/user-pattern.ts'

type NamedNode = Pick<TargetNode, 'name' | 'addresses' | 'pod'>

/** Replaces `db-1` with `db-1.example.com`, if that is the only node with this short name. */
export function withFullNames(text: string, nodes: readonly NamedNode[]): string {
  const byShortName = Map.groupBy(nodes, ({ name }) => name.split('.')[0])
  return displayed(text).replaceAll(/[\w-]+(?:\.[\w-]+)*/g, word => {
    const [node, other] = byShortName.get(word) ?? []
    return node && !other && /\D/.test(word) ? node.name : word
  })
}

/** The node whose name, short name or address is in the text, such as `rabbit@node-1`, if there is exactly one. */
export function nodeIn(text: string, nodes: readonly NamedNode[]): string | undefined {
  const full = withFullNames(text, nodes)
  const namedIn = (part: string): NamedNode[] => nodes.filter(one => namesOf(one).some(words => hasWords(part, words)))
  const named = namedIn(full)
  // Some programs put a port after an IPv6 address without brackets. It has more digits than most last groups.
  const [node, other] = named.length > 0 ? named : namedIn(full.replaceAll(/:\d{4}\b/g, ' '))
  return other ? undefined : node?.name
}

/** What the first group of each match names: `node-1`, or `node-1 and node-2`. Undefined if nothing matches. */
export function primaryIn(text: string, pattern: string, nodes: readonly TargetNode[]): string | undefined {
  const shown = displayed(text)
  const known = new Map<string, string | undefined>()
  const nameIn = (item: string): string | undefined => {
    if (!known.has(item)) known.set(item, nodeIn(item, nodes))
    return known.get(item)
  }
  const named = [...shown.matchAll(new UserPattern(pattern, 'dgm'))].flatMap(({ 1: group, indices }) => {
    if (!group) return []
    const start = indices?.[1]?.[0] ?? 0
    const items = listAround(shown, start)
    const listed = items.map(nameIn).filter(name => name !== undefined)
    const areAll = items.length > 1 && listed.length === items.length && !needsSeveral(pattern, shown, start, items)
    return [nameIn(group) ?? quoted(group), ...(areAll ? listed : [])]
  })
  return [...new Set(named)].sort().join(' and ') || undefined
}

const quotedCharacters = 160

/** The start of a text in quotes, on one line. */
export function quoted(text: string): string {
  const line = inOneLine(text)
  return `"${line.length > quotedCharacters ? `${line.slice(0, quotedCharacters)}…` : line}"`
}

/** A line in quotes. If it is long, it starts shortly before it differs from the most similar of `others`. */
export function quotedAgainst(line: string, others: string[]): string {
  const shared = others.map(other => {
    let length = 0
    while (length < line.length && line[length] === other[length]) length += 1
    return length
  })
  const start = Math.max(0, ...shared) - quotedCharacters / 4
  return quoted(line.length > quotedCharacters && start > 0 ? `…${line.slice(start)}` : line)
}

/** For an output in which no line was judged. Reports get the message, and any line may have a secret. */
export function singleLineOf(text: string): string {
  const { length } = text.split('\n').filter(line => line.trim() !== '')
  return length > 1 ? `… (${length} lines)` : text
}

/** The line that shares most words with `wanted`, or else the only line. */
export function nearestLine(text: string, wanted: string): string {
  const words = wanted.toLowerCase().match(/\p{L}{3,}/gu) ?? []
  const lines = text.split('\n')
  const shared = lines.map(line => words.filter(word => line.toLowerCase().includes(word)).length)
  const most = shared.reduce((a, b) => Math.max(a, b), 0)
  return most === 0 ? singleLineOf(text) : (lines[shared.indexOf(most)] ?? text)
}
