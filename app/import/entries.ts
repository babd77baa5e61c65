// Reads the rows below a header into the parts of a case.
import { columnOf, sayColumn, type Choice, type Column, type Columns } from './columns.ts'
import type { Meaning } from './headings.ts'
import type { Ledger } from './ledger.ts'
import { isHtml } from './markup/html.ts'
import { withoutMarkup } from './markup/index.ts'
import { filled, letterOf, textOf, type Cell, type Note, type Row } from './table.ts'

/** A row of a list, or all labelled values of a form. */
export interface Entry extends Omit<Row, 'cells'>, Partial<Record<Meaning, Cell[]>> {
  /** those that its texts come from */
  rows: Row[]
  /** the columns that it fills, apart from those of its name and its steps */
  details?: Column[]
  /** It is one step, even if it has a numbered list. */
  isWhole?: boolean
}

/** The first has the id and the title. */
export type CaseEntries = [Entry, ...Entry[]]

export interface Reading {
  columns: Columns
  note: Note
  ledger: Ledger
  /** collects the columns that were used, such as `steps = D "Action"` */
  used: Set<string>
  /** collects the columns that have values, but were not used */
  unused: Column[]
}

export const unusedColumns = 'Columns that were not used (see --column)'

export function entriesBelow(
  header: Row,
  rows: Row[],
  reading: Reading,
): { entries: Entry[]; choice: Choice; unused: Column[] } {
  const columns = new Map(header.cells.map(cell => [cell, columnOf(cell, header.cells)]))
  const inOrder = [...columns.values()]
  const byPosition = header.cells.flatMap(cell => columns.get(cell) ?? [])
  const columnAt = (index: number): Column =>
    (byPosition[index] ??= { heading: '', letter: letterOf(index), values: [] })
  const placed = rows.flatMap(row => {
    const { cells } = row
    const distinct = [...new Set(cells)]
    const [only, other] = filled(cells)
    const spanned = new Set(cells.flatMap((cell, index) => (cell === only ? columnAt(index) : [])))
    if (!other && spanned.size > 1 && spanned.has(inOrder.find(({ heading }) => heading) ?? columnAt(0))) return []
    // In Word, the borders of a row are often a little off those of its header.
    const isAlike = distinct.length === inOrder.length
    const parts = Map.groupBy(
      filled(cells),
      cell => (isAlike && inOrder[distinct.indexOf(cell)]) || columnAt(cells.indexOf(cell)),
    )
    for (const [column, own] of parts) column.values.push(textOf(own))
    if (!other && spanned.size > 1) reading.note('Merged rows were kept, but may be section titles', row.place)
    return { row, parts }
  })
  const all = [...new Set(byPosition.flat())]
  const choice = chosenAmong(all, header.place, reading)
  return {
    entries: placed.map(({ row, parts }, at) => ({
      ...entryOf(row, [row], parts, choice),
      details: detailsOf(parts, placed[at - 1]?.row, choice),
    })),
    choice,
    unused: all.filter(column => !choice.has(column)),
  }
}

export function chosenAmong(all: Column[], place: string, { columns, note, used, unused }: Reading): Choice {
  const choice = columns.choose(all, place)
  for (const column of all) {
    const { meaning } = choice.get(column) ?? {}
    if (meaning && meaning !== 'number') used.add(`${meaning} = ${sayColumn(column)}`)
    if (meaning || column.values.length === 0) continue
    note(unusedColumns, sayColumn(column))
    unused.push(column)
  }
  return choice
}

export function entryOf(
  { place, omitted, followsEmptyRow }: Omit<Row, 'cells'>,
  rows: Row[],
  parts: Map<Column, Cell[]>,
  choice: Choice,
): Entry {
  const entry: Entry = { place, omitted, followsEmptyRow, rows }
  for (const [column, { meaning }] of choice) {
    // Test data may be HTML that is to be typed in.
    const plain = (cell: Cell): Cell => (meaning !== 'data' && isHtml(cell.text) ? withoutMarkup(cell) : cell)
    entry[meaning] = [...(entry[meaning] ?? []), ...(parts.get(column) ?? []).map(plain)]
  }
  return entry
}

/** A cell that is merged with the one above it says nothing about its row. */
function detailsOf(parts: Map<Column, Cell[]>, above: Row | undefined, choice: Choice): Column[] {
  return [...parts].flatMap(([column, cells]) => {
    const { meaning = 'other' } = choice.get(column) ?? {}
    const isOwn = cells.some(cell => !above?.cells.includes(cell))
    return isOwn && (meaning === 'other' || meaning === 'preconditions') ? column : []
  })
}
