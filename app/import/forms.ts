// Reads a case that is written as a form: each label has its value beside it, below it, or after a colon.
import type { Column, Columns } from './columns.ts'
import { chosenAmong, entryOf, type Entry, type Reading } from './entries.ts'
import { keyOf } from './headings.ts'
import { filled, type Cell, type Row } from './table.ts'

export interface Labelled {
  label: string
  row: Row
  /** if it is not `row` */
  valueRow?: Row
  cells: Cell[]
}

/** Empty if the row has no known label. */
export function labelledIn(row: Row, columns: Columns): Labelled[] {
  const isKnown = (label: string): boolean => columns.meaningsOf(label).length > 0
  const found: Labelled[] = []
  let awaitsValue = false
  for (const cell of new Set(row.cells)) {
    const text = cell.text || (cell.removed ?? '')
    const [, label = '', value = ''] = /^([^:：\n]+)[:：]\s*(\S.*)/s.exec(cell.text) ?? []
    if (awaitsValue) {
      found.at(-1)?.cells.push(...filled([cell]))
      awaitsValue = false
    } else if (isKnown(label)) found.push({ label, row, cells: [{ ...cell, text: value }] })
    else if (text !== '') {
      found.push({ label: text, row, cells: [] })
      awaitsValue = true
    }
  }
  if (!found.some(({ label }) => isKnown(label))) return []
  // A last cell that labels nothing is more of the value before it.
  const [before, last] = found.slice(-2)
  if (
    before &&
    last?.cells.length === 0 &&
    !isKnown(last.label) &&
    (!before.cells[0] || /^\d+\.?$/.test(before.cells[0].text))
  )
    return [...found.slice(0, -2), { ...before, cells: [...before.cells, { text: last.label }] }]
  return found
}

/** The labels of one row, with their values from the row below. Empty unless each cell of the first is a label. */
export function labelledAbove(labels: Row, values: Row, columns: Columns): Labelled[] {
  const all = filled(labels.cells)
  const isLabel = ({ text }: Cell): boolean => columns.meaningsOf(text).length > 0
  if (all.length < 2 || !all.every(isLabel) || filled(values.cells).slice(0, 1).some(isLabel)) return []
  return all.map(label => ({
    label: label.text,
    row: labels,
    valueRow: values,
    cells: filled(values.cells.filter((_, index) => labels.cells[index] === label)),
  }))
}

/** The values of a repeated label are joined. */
export function entryOfForm(form: Labelled[], place: string, reading: Reading): Entry {
  const parts = new Map<Column, Cell[]>()
  const rows = new Map<Column, Row[]>()
  for (const same of Map.groupBy(form, ({ label }) => keyOf(label)).values()) {
    const label = same[0]?.label ?? ''
    const cells = same.flatMap(one => one.cells)
    const isUnknown = reading.columns.meaningsOf(label).length === 0
    const column = { heading: label, values: isUnknown ? [label] : cells.map(({ text }) => text) }
    parts.set(column, cells)
    rows.set(
      column,
      same.flatMap(({ row, valueRow = row }) => [row, valueRow]),
    )
  }
  const choice = chosenAmong([...parts.keys()], place, reading)
  return entryOf(
    { place },
    [...choice.keys()].flatMap(column => rows.get(column) ?? []),
    parts,
    choice,
  )
}
