// Finds the columns of a space-aligned table, from its headings, the rule below them, and its rows.
import type { Column } from '../layout.ts'
import { firstEndingAfter, hasLetterOrDigit, joined, overlap, type Line, type Span, type Word } from './lines.ts'
import { columnOf, mentions } from './rows.ts'

/** The headings, each with the place of its column. A rule in pieces has one piece for each column. */
export function headingsOf(top: Line, rule: Line | undefined, body: Line[], names: string[]): Word[] {
  const pieces = rule ? piecesOf(rule) : []
  const ruled = pieces.length > 1 ? wordsOver(top, pieces) : undefined
  if (ruled) return pieces.map((piece, at) => ({ ...piece, text: ruled[at]! }))
  const headings = splitHeadings(top, body, names)
  const margin = headings[0]!.start
  const outside = body.map(line => line.words[0]!).filter(word => word.end < margin && hasLetterOrDigit(word.text))
  const twice = body.filter(({ phrases: [a, b] }) => a!.end < margin && b && b.start < headings[0]!.end)
  if (twice.length * 2 <= body.length || outside.length === 0) return headings
  return [{ text: '', start: outside[0]!.start, end: outside[0]!.end }, ...headings]
}

/** The names of the columns, with what the lines above the headings add, and the number of those lines. */
export function namesOf(headings: Word[], above: Line[]): { columns: Column[]; height: number } {
  const upper: string[][] = []
  for (const line of above.toReversed()) {
    const texts = wordsOver(line, headings)
    const isTitle = line.phrases.length === 1 && line.words[0]!.start < headings[0]!.end
    if (!texts || isTitle || /[:：](?:\s|$)/.test(line.text)) break
    upper.unshift(texts)
  }
  const columns = headings.map(({ text }, at) => columnOf([...upper.map(texts => texts[at]!), text]))
  return { columns, height: upper.length }
}

function piecesOf(rule: Line): Span[] {
  if (rule.words.length > 1) return rule.words.filter(word => !/^[+|]$/.test(word.text))
  const start = rule.words[0]!.start
  return [...rule.text.trim().matchAll(/[^+]+/g)].map(({ 0: text, index }) => ({
    start: start + index,
    end: start + index + text.length,
  }))
}

/** The text above each span, unless a word is above none, or above two. */
function wordsOver(line: Line, spans: Span[]): string[] | undefined {
  const over = spans.map((): Word[] => [])
  let column = -1
  for (const [at, word] of line.words.entries()) {
    const next = firstEndingAfter(spans, word.start)
    if (spans[next] && overlap(word, spans[next])) column = next
    else if (word.start - 1 !== line.words[at - 1]?.end) return undefined
    if (word.end > (spans[column + 1]?.start ?? Infinity)) return undefined
    over[column]!.push(word)
  }
  return over.map(joined)
}

/** What the rows have below the space between two words of the headings. */
interface Evidence {
  /** a word that runs from one to the other */
  crossing: number
  /** words on both sides, with a single space between them, one of them aligned with its heading */
  tight: number
  /** the same, with a wider gap */
  wide: number
  /** a word that starts exactly below the second, and none below the first */
  lone: number
}

function splitHeadings(top: Line, body: Line[], names: string[]): Word[] {
  const { words } = top
  const evidence = evidenceOf(words, body)
  const starts = new Set(top.phrases.map(phrase => phrase.start))
  const isTight =
    top.phrases.length === 1 ||
    evidence.some(({ tight, wide, crossing }, at) => (starts.has(words[at]!.start) ? tight > 0 : wide > crossing))
  const named = namedRuns(words, names)
  const headings: Word[] = []
  for (const [at, word] of words.entries()) {
    const { crossing, tight, wide, lone } = evidence[at]!
    const isSure = wide > 0 || (isTight && tight > 0 && !named.inner.has(at))
    const isSplit =
      body.length === 0 ? named.edges.has(at) && !named.inner.has(at) : isSure && wide + tight + lone > 2 * crossing
    const last = headings.at(-1)
    if (!last || starts.has(word.start) || isSplit) headings.push({ ...word })
    else Object.assign(last, { text: `${last.text} ${word.text}`, end: word.end })
  }
  return headings
}

/** For each word of the headings, the evidence that a column starts with it. */
function evidenceOf(headings: Word[], body: Line[]): Evidence[] {
  const evidence = headings.map((): Evidence => ({ crossing: 0, tight: 0, wide: 0, lone: 0 }))
  for (const { words } of body) {
    for (const [index, word] of words.entries()) {
      const before = words[index - 1]
      const at = firstEndingAfter(headings, word.start)
      for (let next = at + 1; (headings[next]?.start ?? Infinity) <= word.end; next++) {
        if (headings[next]!.start < word.end || word.end > headings[next - 1]!.end) evidence[next]!.crossing++
      }
      const [left, right] = [headings[at - 1], headings[at]]
      if (!left || !right || (before && before.end >= right.start)) continue
      const isAligned = word.start === right.start || word.end === right.end || before?.end === left.end
      const isApart = word.start - (before?.end ?? -2) > 1
      const isBeside = before !== undefined && overlap(before, left)
      if (isApart && isBeside && overlap(word, right)) evidence[at]!.wide++
      else if (isApart && word.start === right.start) evidence[at]!.lone++
      else if (!isApart && isAligned) evidence[at]!.tight++
    }
  }
  return evidence
}

/** The words that a named heading starts or ends before, and those inside one. */
function namedRuns(words: Word[], names: string[]): { edges: Set<number>; inner: Set<number> } {
  const [edges, inner] = [new Set<number>(), new Set<number>()]
  for (const name of names) {
    const length = name.trim().split(/\s+/).length
    for (const at of words.keys()) {
      if (!mentions([joined(words.slice(at, at + length))], [name])) continue
      edges.add(at).add(at + length)
      for (let next = at + 1; next < at + length; next++) inner.add(next)
    }
  }
  return { edges, inner }
}
