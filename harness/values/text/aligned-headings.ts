// Finds the columns of a space-aligned table, from the lines of its headings, the rule below them, and its rows.
import type { Column } from '../layout.ts'
import { countedCells } from './counted.ts'
import { splitHeadings } from './heading-words.ts'
import {
  firstEndingAfter,
  hasLabel,
  hasLetterOrDigit,
  joined,
  overlap,
  type Line,
  type Span,
  type Word,
} from './lines.ts'
import { columnOf } from './rows.ts'

export interface Headings {
  spans: Span[]
  columns: Column[]
  /** how many of the lines are headings */
  height: number
  /** false if a line between the headings and the rule does not fit their columns */
  isClear: boolean
}

/** `lines` end with the last line of the headings. A rule in pieces has one piece for each column. */
export function headingsOf(lines: Line[], rule: Line | undefined, body: Line[], names: string[]): Headings {
  const pieces = rule ? piecesOf(rule) : []
  const isRuled = pieces.length > 1 && wordsOver(lines.at(-1)!, pieces) !== undefined
  const own = lines.slice(lines.findLastIndex((line, at) => at < lines.length - 1 && isTitle(line, lines.at(-1)!)) + 1)
  const fullest = fullestOf(own)
  const spans = isRuled ? pieces : withUnnamed(withOthers(spansIn(fullest, body, names), own), body)
  const texts = own.map(line => wordsOver(line, spans))
  const unfit = texts.lastIndexOf(undefined)
  const isClear = isRuled || unfit < own.indexOf(fullest)
  const parts = (isClear ? texts.slice(unfit + 1) : texts).filter(part => part !== undefined)
  const columns = spans.map((_, at) => columnOf(parts.map(part => part[at]!)))
  return { spans, columns, height: isClear ? parts.length : own.length, isClear }
}

/** Of the lines of tall headings, the one that has a word for most columns. */
export function fullestOf(lines: Line[]): Line {
  return lines.reduceRight((best, line) =>
    line.words.length > best.words.length && line.phrases.length >= best.phrases.length ? line : best,
  )
}

/** Each word is a heading if each row has a value for it, unless the user names several words as one. */
function spansIn(line: Line, body: Line[], names: string[]): Span[] {
  const rows = body.map(({ words }) => words)
  const isCounted = !names.some(name => name.includes(' ')) && countedCells(rows, line.words) !== undefined
  return isCounted ? line.words : splitHeadings(line, body, names)
}

/** Above the headings, a line with a label, or a single phrase that starts before the second column. */
function isTitle(line: Line, last: Line): boolean {
  const isSingle = line.phrases.length === 1 && line.words.length <= last.words.length
  return hasLabel(line) || (isSingle && line.words[0]!.start < last.words[0]!.end)
}

function piecesOf(rule: Line): Span[] {
  return rule.words.flatMap(({ text, start }) =>
    [...text.matchAll(text.includes('=-=') ? /=+|\++/g : /[^+|]+/g)].map(({ 0: piece, index }) => ({
      start: start + index,
      end: start + index + piece.length,
    })),
  )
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

/** Another line of the headings may have a heading where this one has none. */
function withOthers(spans: Span[], lines: Line[]): Span[] {
  return lines.reduce((known, { phrases }) => {
    const more = phrases.filter(
      phrase => (known[firstEndingAfter(known, phrase.start)]?.start ?? Infinity) >= phrase.end,
    )
    return phrases.length > 1 ? [...known, ...more].toSorted((a, b) => a.start - b.start) : known
  }, spans)
}

/** Most rows may have a name to the left of the first heading. */
function withUnnamed(spans: Span[], body: Line[]): Span[] {
  const first = spans[0]!
  const named = body.filter(({ phrases: [name, next] }) => name!.end < first.start && next && next.start < first.end)
  const name = named.map(line => line.words[0]!).find(word => hasLetterOrDigit(word.text))
  return name && named.length * 2 > body.length ? [name, ...spans] : spans
}
