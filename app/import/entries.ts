// Reads the rows below a header into the parts of a case.
import { columnOf, sayColumn, type Choice, type Column, type Columns } from './columns.ts'
import type { Meaning } from './headings.ts'
import { filled, letterOf, quoted, textOf, type Cell, type Note, type Row } from './table.ts'

/** A row of a list, or all labelled values of a form. */
export type Entry = Omit<Row, 'cells'> & Partial<Record<Meaning, Cell[]>>

/** The first has the id and the title. */
export type CaseEntries = [Entry, ...Entry[]]

export interface Reading {
  columns: Columns
  note: Note
  /** collects the columns that were used, such as `steps = D "Action"` */
  used: Set<string>
}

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
    if (!other && spanned.size > 1 && spanned.has(inOrder.find(({ heading }) => heading) ?? columnAt(0))) {
      leaveOut(row, reading.note)
      return []
    }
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
    entries: placed.map(({ row, parts }) => entryOf(row, parts, choice)),
    choice,
    unused: all.filter(column => !choice.has(column)),
  }
}

export function chosenAmong(all: Column[], place: string, { columns, note, used }: Reading): Choice {
  const choice = columns.choose(all, place)
  for (const column of all) {
    const { meaning } = choice.get(column) ?? {}
    if (meaning && meaning !== 'number') used.add(`${meaning} = ${sayColumn(column)}`)
    if (!meaning && column.values.length > 0) note('Columns that were not used (see --column)', sayColumn(column))
  }
  return choice
}

export function entryOf(
  { place, omitted, followsEmptyRow }: Omit<Row, 'cells'>,
  parts: Map<Column, Cell[]>,
  choice: Choice,
): Entry {
  const entry: Entry = { place, omitted, followsEmptyRow }
  for (const [column, { meaning }] of choice) (entry[meaning] ??= []).push(...(parts.get(column) ?? []))
  return entry
}

export function leaveOut({ place, cells }: Row, note: Note): void {
  note('Rows that are no case or step were left out', `${place} ${quoted(textOf(cells))}`)
}
