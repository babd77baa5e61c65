// Selects the cells of a table by their row and column.
import { inOneLine } from '../text/words.ts'
import { valuesOfCell } from './attributes.ts'
import { contains } from './compare.ts'
import type { CellSelector, Selector } from './exact-read.ts'
import type { Cell, Row, Table } from './layout.ts'
import {
  doubted,
  named,
  sayNames,
  sayOthers,
  sayText,
  shortened,
  type Selection,
  type Skipped,
  type Value,
} from './selection.ts'

/** A table that has all the columns that the selector names. */
interface Fitting {
  table: Table
  column: number | undefined
  /** the texts that a selected row may have, by their columns */
  filters: { column: number; texts: string[] }[]
}

export function isColumnNumber(name: string): boolean {
  return /^[1-9]\d?$/.test(name)
}

/** The headings that it names, which help to find a table in text. */
export function headingsOf({ row, column }: CellSelector): string[] {
  return columnsOf({ row, column }).filter(name => !isColumnNumber(name))
}

/** The first column, apart from one of boxes or marks. */
export function nameColumnOf({ rows }: Table): number {
  const firsts = rows.map(({ cells }) =>
    cells.findIndex(({ text }) => /[\p{L}\d]/u.test(text) && !/^\[[x ]\]/.test(text)),
  )
  const first = firsts.reduce((least, index) => (index < 0 ? least : Math.min(least, index)), Infinity)
  return first === Infinity ? 0 : first
}

export function selectCells({ cell = {}, attribute }: Selector, all: Table[], shown: string): Selection {
  const tables = cell.table === undefined ? all : named(cell.table, all, ({ titles }) => titles)
  if (all.length === 0) return doubted(`showed no table, but ${sayText(shown)}`)
  if (tables.length === 0)
    return doubted(`showed no table "${cell.table}", only ${sayNames(all.flatMap(({ titles }) => titles))}`)
  const fitting = tables.flatMap(table => fit(cell, table) ?? [])
  const doubt = whyUnclear(cell, fitting, tables, shown)
  if (doubt !== undefined) return doubted(doubt)
  const chosen = fitting.map(one => ({ ...one, rows: one.table.rows.filter(row => isChosen(row, one)) }))
  const values = chosen.flatMap(one => valuesIn(one, one.rows, attribute, fitting.length > 1))
  const partial = fitting.map(({ table }) => table.gap).find(Boolean)
  const hasNamedRow = typeof cell.row === 'string' && values.length > 0
  if (partial !== undefined && !hasNamedRow) return doubted(`showed a table that ${partial}`)
  const isLoose = headingsOf(cell).length === 0 && cell.table === undefined && (!cell.row || values.length === 0)
  const gap = fitting.flatMap(unreadableRow)[0]
  if (values.length > 0) return { values, gap, isLoose, skipped: fitting.flatMap(one => skippedRow(cell, one))[0] }
  const why = gap ?? fitting.flatMap(one => nearMiss(cell, one))[0]
  if (why !== undefined) return doubted(why)
  const others = fitting.flatMap(({ table, filters }) => table.rows.map(row => shownAt(row, filters[0]?.column)))
  const lack = cell.row ? `showed no row ${sayRow(cell.row)}${sayOthers(others)}` : 'showed a table without rows'
  return { values, lack, isEmptyList: !cell.row, isLoose }
}

export function sayRow(row: NonNullable<CellSelector['row']>): string {
  if (typeof row === 'string') return row
  const parts = Object.entries(row).map(([column, texts]) => `${column}: ${texts.join(' | ')}`)
  return `{ ${parts.join(', ')} }`
}

/** `Link of ha1` */
export function placeOfCell(table: Table, row: string, column: number | undefined): Pick<Value, 'place' | 'label'> {
  const label = column === undefined ? 'row' : table.columns[column]?.[0] || `column ${column + 1}`
  return { label, place: column === undefined || row === '' ? `${label} ${row}`.trim() : `${label} of ${row}` }
}

function columnsOf({ row, column }: CellSelector): string[] {
  return [...(column === undefined ? [] : [column]), ...(typeof row === 'object' ? Object.keys(row) : [])]
}

function indexesOf(name: string, { columns, rows }: Table): number[] {
  const indexes = [...columns.keys()]
  const whole = named(name, indexes, index => columns[index]?.slice(0, 1) ?? [])
  const found = whole.length > 0 ? whole : named(name, indexes, index => columns[index] ?? [])
  if (found.length > 0 || !isColumnNumber(name)) return found
  return Number(name) <= columns.length || rows.some(({ cells }) => Number(name) <= cells.length)
    ? [Number(name) - 1]
    : []
}

function fit(cell: CellSelector, table: Table): Fitting | undefined {
  const { row = {}, column } = cell
  if (columnsOf(cell).some(name => indexesOf(name, table).length === 0)) return undefined
  const indexOf = (name: string): number => indexesOf(name, table)[0] ?? 0
  const filters =
    typeof row === 'string'
      ? [{ column: nameColumnOf(table), texts: [inOneLine(row)] }]
      : Object.entries(row).map(([name, texts]) => ({ column: indexOf(name), texts: texts.map(inOneLine) }))
  return { table, column: column === undefined ? undefined : indexOf(column), filters }
}

function whyUnclear(cell: CellSelector, fitting: Fitting[], tables: Table[], shown: string): string | undefined {
  const names = columnsOf(cell)
  if (fitting.length === 0) {
    const headings = tables.flatMap(({ columns }) => columns.map(([heading = '']) => heading))
    const instead = headings.some(Boolean) ? `only with ${sayNames(headings)}` : `but ${sayText(shown)}`
    return `showed no table with the column${names.length > 1 ? 's' : ''} ${sayNames(names)}, ${instead}`
  }
  if (fitting.length > 1 && names.length === 0 && cell.row === undefined)
    return `showed ${fitting.length} tables: name a \`column\` of the right one`
  for (const { table } of fitting) {
    const twice = names.find(name => indexesOf(name, table).length > 1)
    const options = indexesOf(twice ?? '', table).map(index => `${index + 1} "${table.columns[index]?.[0]}"`)
    if (twice !== undefined) return `showed several columns "${twice}": name one of ${options.join(', ')}`
    if (table.doubt !== undefined) return `showed a table that ${table.doubt}`
  }
  return undefined
}

function textAt({ cells }: Row, column = 0): string {
  return cells[column]?.text ?? ''
}

function shownAt(row: Row, column = 0): string {
  return row.cells[column]?.isSecret ? '…' : textAt(row, column)
}

function isChosen(row: Row, { filters }: Fitting): boolean {
  return filters.every(({ column, texts }) => texts.includes(inOneLine(textAt(row, column))))
}

function valuesIn(
  { table, column, filters }: Fitting,
  rows: Row[],
  attribute: Selector['attribute'],
  isOneOfMany: boolean,
): Value[] {
  const nameColumn = nameColumnOf(table)
  const title = isOneOfMany && table.titles[0] ? ` in ${shortened(table.titles[0])}` : ''
  const byName = Map.groupBy(table.rows, row => textAt(row, nameColumn))
  const other = filters.find(one => one.column !== nameColumn && one.column !== column)?.column
  return rows.flatMap(row => {
    const isShared = byName.get(textAt(row, nameColumn))?.length !== 1
    const naming = nameColumn === column ? (filters[0]?.column ?? -1) : nameColumn
    const name = shownAt(row, isShared ? (other ?? naming) : naming)
    const { place, label } = placeOfCell(table, shortened(name), column)
    const whole: Cell = {
      text: row.cells.map(({ text }) => text).join(' | '),
      isSecret: row.cells.some(one => one.isSecret),
    }
    const cell = column === undefined ? whole : (row.cells[column] ?? { text: '', doubt: 'is missing from its row' })
    const doubt = cell.doubt ?? filters.map(one => row.cells[one.column]?.doubt).find(Boolean)
    return valuesOfCell({ ...cell, ...(doubt && { doubt }) }, attribute, {
      place: place + title,
      label,
      lines: row.lines,
    })
  })
}

/** A row that may be one of the selected ones, because a cell that decides it cannot be read. */
function unreadableRow(fitting: Fitting): string[] {
  const { table, filters } = fitting
  const mayBeChosen = (row: Row): boolean =>
    filters.every(({ column, texts }) =>
      row.cells[column]?.doubt === undefined
        ? texts.includes(textAt(row, column))
        : texts.some(one => row.lines.some(line => line.includes(one))),
    )
  const row = table.rows.find(one => !isChosen(one, fitting) && mayBeChosen(one))
  if (!row) return []
  const shown = row.cells.some(({ isSecret }) => isSecret) ? '…' : row.lines.join(' ')
  return [`showed a row whose cells cannot be told apart: ${sayText(shown)}`]
}

/** A row that the selector passes over only for a letter case or an addition, as in `Replica (stopped)`. */
function skippedRow({ row: wanted }: CellSelector, fitting: Fitting): Skipped[] {
  const { table, filters } = fitting
  const name = nameColumnOf(table)
  const isNear = (row: Row): boolean =>
    filters.every(({ column, texts }) =>
      texts.some(one => textAt(row, column) === one || (column !== name && contains(textAt(row, column), one))),
    )
  const row = table.rows.find(one => !isChosen(one, fitting) && isNear(one))
  if (!row) return []
  const texts = sayNames(filters.map(({ column }) => shownAt(row, column)))
  const said = `showed ${texts} in the row ${shortened(shownAt(row, name))}, which is almost ${sayRow(wanted ?? '')}`
  return [{ said, advice: 'list that text in `row` too, or add `count`' }]
}

/** A row that the user has probably meant: its name is in another column, in other letters, or has an addition. */
function nearMiss({ row: wanted }: CellSelector, { table, filters }: Fitting): string[] {
  const isNear = (text: string, texts: string[]): boolean => texts.some(one => contains(text, one))
  for (const row of filters.length > 0 ? table.rows : []) {
    const near = filters.map(({ column, texts }) =>
      isNear(textAt(row, column), texts) || typeof wanted !== 'string'
        ? column
        : row.cells.findIndex(({ text }) => text === texts[0]),
    )
    if (!filters.every(({ texts }, index) => isNear(textAt(row, near[index]), texts))) continue
    const found = near.map(column => `${table.columns[column]?.[0] || column + 1}: ${sayText(shownAt(row, column))}`)
    return [
      `showed no row ${sayRow(wanted ?? '')}, but one like it: if you mean that, write row: { ${found.join(', ')} }`,
    ]
  }
  return []
}
