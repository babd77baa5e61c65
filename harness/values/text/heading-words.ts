// Decides by the rows whether a single space separates two headings (`Use% Mounted`) or two words of one (`Mounted on`).
import { firstEndingAfter, hasLabel, joined, overlap, type Line, type Span, type Word } from './lines.ts'
import { mentions } from './rows.ts'

/** In how many rows each of these is below a word of the headings and the word before it. */
interface Evidence {
  /** a word that runs from one to the other, or two words that are aligned with neither */
  against: number
  /** a gap between two words */
  wide: number
  /** a single space between two words, of which one is padded on its other side */
  padded: number
  /** a single space between two words that both fill their places, as any two words may by chance */
  tight: number
  /** a word that starts with the second heading, and nothing before it */
  lone: number
}

/** The place of each heading in a line. Without rows, only the named headings split a phrase. */
export function splitHeadings(top: Line, lines: Line[], names: string[]): Span[] {
  const { words } = top
  // A subtitle or an error says nothing about the columns.
  const body = lines.filter(line => line.phrases.length > 1 || !hasLabel(line))
  const evidence = evidenceOf(words, body)
  const starts = new Set(top.phrases.map(phrase => phrase.start))
  const isGap = (at: number): boolean => starts.has(words[at]!.start)
  const isLikely = ({ against, wide, padded, tight, lone }: Evidence): boolean =>
    wide + padded + tight + lone > 2 * against
  const isSure = (one: Evidence): boolean => isLikely(one) && one.wide + one.padded > 0
  const hasNarrowGaps =
    starts.size === 1 ||
    evidence.some(({ tight, padded }, at) => isGap(at) && tight + padded > 0) ||
    evidence.filter((one, at) => !isGap(at) && isSure(one)).length > 1
  const named = namedRuns(top, body, names)
  const isSplit = (one: Evidence, at: number): boolean => {
    if (named.inner.has(at)) return isLikely(one) && one.wide > 0
    return (
      (named.edges.has(at) && one.against === 0 && one.tight === 0) ||
      isSure(one) ||
      (hasNarrowGaps && one.against === 0 && one.tight > 0)
    )
  }
  const spans: Span[] = []
  for (const [at, { start, end }] of words.entries()) {
    if (isGap(at) || isSplit(evidence[at]!, at)) spans.push({ start, end })
    else spans.at(-1)!.end = end
  }
  return spans
}

function evidenceOf(headings: Word[], body: Line[]): Evidence[] {
  const evidence = headings.map((): Evidence => ({ against: 0, wide: 0, padded: 0, tight: 0, lone: 0 }))
  for (const { words } of body) {
    for (const [index, word] of words.entries()) {
      const at = firstEndingAfter(headings, word.start)
      for (let next = at + 1; (headings[next]?.start ?? Infinity) <= word.end; next++) evidence[next]!.against++
      const [left, right, before] = [headings[at - 1], headings[at], words[index - 1]]
      if (!left || !right || (before && before.end > right.start)) continue
      const kind = kindOf([words[index - 2], before, word], left, right)
      if (kind) evidence[at]![kind]++
    }
  }
  return evidence
}

function kindOf([earlier, before, word]: [Word?, Word?, Word?], left: Span, right: Span): keyof Evidence | undefined {
  const { start, end } = word!
  const isAligned = start === right.start || end === right.end
  if (!before || start - before.end > 1) {
    if (before && overlap(before, left)) return overlap(word!, right) ? 'wide' : undefined
    return start === right.start ? 'lone' : undefined
  }
  const isOverflow = before.start < left.start && earlier?.end === before.start - 1 && !/^\d/.test(before.text)
  if (!isAligned || isOverflow) return 'against'
  const isPadded = before.start > left.start && before.end === left.end && before.start - (earlier?.end ?? -2) > 1
  return isPadded ? 'padded' : 'tight'
}

/**
 * The words inside a named heading, and those that it starts or ends before. Such an edge counts if there are no rows,
 * or if the rows have words on both sides of it.
 */
function namedRuns(top: Line, body: Line[], names: string[]): { edges: Set<number>; inner: Set<number> } {
  const { words, phrases } = top
  const [edges, inner] = [new Set<number>(), new Set<number>()]
  const covered = new Set<number>()
  for (const word of names.length > 0 ? body.flatMap(line => line.words) : []) {
    const at = firstEndingAfter(words, word.start)
    if (words[at] && overlap(word, words[at])) covered.add(at)
  }
  const coveredOf = Map.groupBy(
    [...covered].toSorted((a, b) => a - b),
    at => firstEndingAfter(phrases, words[at]!.start),
  )
  for (const name of names) {
    const length = name.trim().split(/\s+/).length
    for (const at of words.keys()) {
      const run = words.slice(at, at + length)
      if (!mentions([joined(run)], [name])) continue
      const below = coveredOf.get(firstEndingAfter(phrases, run[0]!.start)) ?? []
      const hasCells = run.some((_, index) => covered.has(at + index))
      if (body.length === 0 || (hasCells && below[0]! < at)) edges.add(at)
      if (body.length === 0 || (hasCells && below.at(-1)! >= at + length)) edges.add(at + length)
      for (let next = at + 1; next < at + length; next++) inner.add(next)
    }
  }
  return { edges, inner }
}
