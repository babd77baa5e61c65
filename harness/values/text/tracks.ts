// Learns from the lines of a space-aligned table where the cells of each column usually are.
import { firstEndingAfter, type Span, type Word } from './lines.ts'

/** Its own span is that of the column's heading. */
export interface Track extends Span {
  /** the edges of the heading, and those that most cells have */
  starts: Set<number>
  ends: Set<number>
  /** all that the heading and the words below it cover */
  reach: Span
  /** whether most cells start with the heading */
  isLeft: boolean
  /** in how many lines the column has a word */
  filled: number
  /** in how many of them only a single space is before that word */
  joined: number
}

export function tracksOf(lines: Word[][], spans: Span[]): Track[] {
  const firsts = spans.map((): { word: Word; gap: number }[] => [])
  const lasts = spans.map((): Word[] => [])
  for (const words of lines) {
    for (const [at, word] of words.entries()) {
      const [first, last] = columnsOver(word, spans)
      if (first !== last) continue
      const [before, after, span] = [words[at - 1], words[at + 1], spans[first]!]
      if (!before || before.end <= span.start) firsts[first]!.push({ word, gap: word.start - (before?.end ?? -2) })
      if (!after || after.start >= span.end) lasts[first]!.push(word)
    }
  }
  const usual = (edges: number[]): number[] =>
    [...Map.groupBy(edges, edge => edge)].flatMap(([edge, all]) =>
      all.length * 2 > Math.max(2, lines.length) ? edge : [],
    )
  return spans.map(({ start, end }, at) => {
    const [starts, ends] = [firsts[at]!.map(({ word }) => word.start), lasts[at]!.map(word => word.end)]
    return {
      start,
      end,
      starts: new Set([start, ...usual(starts)]),
      ends: new Set([end, ...usual(ends)]),
      reach: { start: starts.reduce((a, b) => Math.min(a, b), start), end: ends.reduce((a, b) => Math.max(a, b), end) },
      isLeft: starts.filter(edge => edge === start).length * 2 > starts.length,
      filled: starts.length,
      joined: firsts[at]!.filter(({ gap }) => gap === 1).length,
    }
  })
}

/** The first and the last column whose headings a word is below. In a gap, the last is before the first. */
export function columnsOver(word: Span, spans: Span[]): [number, number] {
  const last = firstEndingAfter(spans, word.end - 1)
  return [firstEndingAfter(spans, word.start), (spans[last]?.start ?? Infinity) < word.end ? last : last - 1]
}
