// Makes rows of space-aligned lines. A row takes several lines if a long cell leaves no room for the next.
import type { Cell, Row } from '../layout.ts'
import { cellsOf } from './aligned-cells.ts'
import { countedCells } from './counted.ts'
import { firstEndingAfter, hasLetterOrDigit, joined, phrasesOf, type Line, type Span, type Word } from './lines.ts'
import { columnsOver, tracksOf, type Track } from './tracks.ts'

/** A shorter name may fill its column by chance. */
const shortestCutName = 24

export function alignedRows(lines: Line[], spans: Span[]): Row[] {
  const words = lines.map(line => withoutMarker(line.words, spans[0]!))
  const tracks = tracksOf(words, spans)
  const counted = countedCells(words, spans)
  const rows: Row[] = []
  for (let at = 0; at < lines.length; at++) {
    const first = at
    const parts: Cell[][] = []
    while (wraps(words[at]!, words[at + 1], tracks)) parts.push(cellsOf(withShortEnd(words[at++]!), tracks))
    const cut = at === first && isCutName(words[at]!, words[at + 1], tracks) ? joined(words[at++]!) : undefined
    const placed = cellsOf(words[at]!, tracks)
    parts.push(counted && placed.some(cell => cell.doubt) ? counted[at]!.map(cell => ({ text: joined(cell) })) : placed)
    const cells = spans.map((_, column): Cell => {
      const all = parts.map(part => part[column]!)
      return all.find(cell => cell.doubt) ?? { text: joined(all) }
    })
    if (cut !== undefined) cells[0] = { text: cut + cells[0]!.text, doubt: 'may go on in the next line' }
    rows.push({ cells, lines: lines.slice(first, at + 1).map(line => line.text) })
  }
  return rows
}

/** How many of the phrases begin or end exactly with a column. */
export function alignedCount(phrases: Span[], spans: Span[]): number {
  return phrases.filter(({ start, end }) => {
    const [first, last] = [spans[firstEndingAfter(spans, start)], spans[firstEndingAfter(spans, end - 1)]]
    return first?.start === start || last?.end === end
  }).length
}

/** A bullet or a star to the left of the first column is no part of its cell. */
function withoutMarker(words: Word[], first: Span): Word[] {
  const [word, next] = words
  return word && next && word.end <= first.start && !hasLetterOrDigit(word.text) ? words.slice(1) : words
}

/** The next line starts in the column after the last of this line. */
function wraps(words: Word[], next: Word[] | undefined, tracks: Track[]): boolean {
  const [last, first] = [phrasesOf(words).at(-1), next?.[0]]
  if (!last || !first) return false
  const column = firstEndingAfter(tracks, last.start)
  const [from, to] = columnsOver(first, tracks)
  const isOneCell = !last.text.includes(' ') || last.end <= (tracks[column + 1]?.start ?? 0)
  return tracks[column]?.starts.has(last.start) === true && isOneCell && from === column + 1 && to >= from
}

/** As if the last word did not run into the next column. */
function withShortEnd(words: Word[]): Word[] {
  const last = words.at(-1)!
  return words.with(-1, { ...last, end: last.start + 1 })
}

/** A line has nothing but a name that fills its column exactly, and the next has the rest of the row. */
function isCutName(words: Word[], next: Word[] | undefined, [first, second]: Track[]): boolean {
  const [name, ...more] = phrasesOf(words)
  const fills = more.length === 0 && name!.end + 1 === second?.start && name!.end - first!.start >= shortestCutName
  return fills && next?.[0]?.start === first!.start
}
