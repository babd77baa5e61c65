// Reads lines without headings as a table, whose columns have only numbers.
import type { Table } from '../layout.ts'
import { alignedRows } from './aligned-rows.ts'
import { endOfRun, endsWithColon, indentOf, isText, joined, lineOf, textsOf, type Line, type Word } from './lines.ts'
import { isTooSparse, sparseTable, unevenRow, withoutFooter, type Found } from './rows.ts'
import { splitterOf } from './separated.ts'

/** A line that ends with a colon names the indented lines below it. */
export function isTitle(lines: Line[], at: number): boolean {
  const [line, next] = [lines[at]!, lines[at + 1]]
  return endsWithColon(line) && isText(next) && indentOf(next) > indentOf(line)
}

/** The table of the lines from `start` up to `end`. Its cells are split at separators, at gaps, or else at spaces. */
export function numberedTable(lines: Line[], start: number, end: number): Found {
  const all = withoutFooter(lines.slice(start, end), line => line.phrases.length > 1 || line === lines[start])
  const body = all.map(withoutBullet)
  const table = separated(body) ?? aligned(body) ?? spaced(body)
  for (const [at, row] of table.rows.entries()) if (table.rows.length === all.length) row.lines = [all[at]!.text]
  return { table, start, end }
}

export const endOfList = (lines: Line[], start: number): number =>
  endOfRun(lines, start + 1, (line, at) => isText(line) && !isTitle(lines, at))

function withoutBullet(line: Line): Line {
  return /^\s*[*•●] /.test(line.text) ? lineOf(line.text.replace(/[*•●]/, ' ')) : line
}

const tableOf = (width: number, rows: Table['rows']): Table => ({
  titles: [],
  columns: Array.from({ length: width }, () => []),
  rows,
})

/** The number that most of the numbers are, and of several the largest. */
function usual(numbers: number[]): number {
  const groups = [...Map.groupBy(numbers, number => number)]
  return groups.toSorted(([a, as], [b, bs]) => bs.length - as.length || b - a)[0]![0]
}

function separated(body: Line[]): Table | undefined {
  const splitters = body.map(splitterOf)
  const split = splitters.find(splitter => splitter !== undefined)
  const separated = body.filter((_, at) => splitters[at] === split)
  if (!split || (separated.length * 2 < body.length && !separated[0]!.text.includes('\t'))) return undefined
  const width = usual(separated.map(line => split(line).length))
  if (isTooSparse(width, body)) return sparseTable([])
  return tableOf(
    width,
    body.map(line => unevenRow(split(line), width, line)),
  )
}

/** The columns are those of the line with the most gaps. */
function aligned(body: Line[]): Table | undefined {
  const model = body.reduce((best, line) => (line.phrases.length > best.phrases.length ? line : best))
  if (model.phrases.length < 2) return undefined
  const width = model.phrases.length
  if (isTooSparse(width, body)) return sparseTable([])
  // Tabs that a terminal has turned into spaces need not align the cells.
  if (body.every(line => line.phrases.length === width))
    return tableOf(
      width,
      body.map(line => unevenRow(textsOf(line), width, line)),
    )
  return tableOf(width, alignedRows(body, model.phrases))
}

function spaced(body: Line[]): Table {
  const lines = body.map(line => cellsOf(line.words))
  const width = lines.reduce((most, cells) => Math.max(most, cells.length), 0)
  if (isTooSparse(width, body)) return sparseTable([])
  const rows = lines.map((cells, at) => ({
    cells: Array.from({ length: width }, (_, column) => ({ text: joined(cells[column] ?? []) })),
    lines: [body[at]!.text],
  }))
  return tableOf(width, rows)
}

/** Each word is a cell, but a remark in brackets belongs to the word before it, and so does what follows a comma. */
function cellsOf(words: Word[]): Word[][] {
  const cells: Word[][] = []
  let isOpen = false
  for (const word of words) {
    const last = cells.at(-1)
    const isRemark = word.text.startsWith('(') && !word.text.endsWith(':')
    if (last && (isOpen || isRemark || last.at(-1)!.text.endsWith(','))) last.push(word)
    else cells.push([word])
    isOpen = (isOpen || /^[([]/.test(word.text)) && !/[)\]]/.test(word.text)
  }
  return cells
}
