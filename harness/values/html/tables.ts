// Reads the columns and rows of a table, and says why any of them is unsure.
import type { Cell, Column, Row, Table } from '../layout.ts'
import { cellOf, nameIn, textIn } from './cells.ts'
import { cellsOf, mostColumns, numberIn, type GridRow } from './grid.ts'
import { allIn, hasClass, isButton, linesIn, type Shown } from './shown.ts'
import { isEmpty, type TablePart } from './table-parts.ts'

/** A table or list with its place on the page. */
export interface ReadTable extends Table {
  /** the element of each row */
  rowElements: Shown[]
  isLoading?: boolean
  /** how many rows it says that it has */
  total?: number | undefined
}

const expansion = /expand(?:ed|able)[-_](?:row|cell)|detail[-_](?:row|view)/
const emptyState = /(?:^|[-_])(?:empty|placeholder|no-?(?:data|records|results))(?:$|[-_])/i

export function tableOf({ element, titles, head, body, doubt, gap }: TablePart): ReadTable {
  const width = [...head, ...body].reduce((most, { slots }) => Math.max(most, slots.length), 0)
  const isWide = (row: GridRow): boolean => width > 1 && cellsOf(row).length === 1 && row.slots.length > 1
  const notes = body.filter(isWide)
  const isPlaceholder = body.length === 1 && body.every(row => (width === 1 || isWide(row)) && saysEmpty(row))
  const data = isPlaceholder ? [] : body.filter(row => !isExpansion(row))
  const all = Array.from({ length: width }, (_, column) => column)
  const kept = all.filter(column => head.length === 0 || !onlyOperates(column, head, data))
  const isLoading = notes.some(row => isSpinner(row) && !isExpansion(row)) || data.some(row => marks(row, /skeleton/))
  const rowCount = numberIn(element, 'aria-rowcount')
  return {
    titles,
    columns: kept.map(column => namesOf(column, head)),
    rows: data.map(row => rowOf(row, kept)),
    rowElements: data.map(row => row.element),
    isLoading,
    // Some grids count their headings, and some do not.
    total: rowCount && rowCount - head.length - (body.length - data.length),
    ...(doubt && { doubt }),
    ...(gap && { gap }),
    ...(width > mostColumns && { doubt: `has more than ${mostColumns} columns` }),
    ...(!isLoading && data.length > 0 && data.every(isWide) && { doubt: 'shows a message instead of rows' }),
  }
}

/** Whether it holds the details of the row above it. */
export function isExpansion(row: GridRow): boolean {
  const cells = cellsOf(row)
  return cells.length < row.slots.length + Number(cells.length === 1) && [row.element, ...cells].some(isMarked)

  function isMarked(node: Shown): boolean {
    return hasClass(node, expansion)
  }
}

function marks({ element }: GridRow, pattern: RegExp): boolean {
  return allIn([element], ({ role }) => role === 'table').some(node => hasClass(node, pattern))
}

/** PatternFly reports an error with the same component. */
function saysEmpty(row: GridRow): boolean {
  const own = [row.element, ...cellsOf(row)]
  const isMarked = row.slots.length > 1 ? marks(row, emptyState) : own.some(node => hasClass(node, emptyState))
  return isMarked && !marks(row, /-(?:danger|error|warning)$/)
}

function isSpinner(row: GridRow): boolean {
  return marks(row, /spinner|loading/) || allIn(cellsOf(row)).some(({ role }) => role === 'progressbar')
}

/** A column without a heading that selects or expands its rows. */
function onlyOperates(column: number, head: GridRow[], data: GridRow[]): boolean {
  if (head.some(({ slots }) => nameIn(slots.slice(column, column + 1).filter(cell => cell !== undefined)))) return false
  const isOperated = (node: Shown): boolean =>
    ['checkbox', 'radio'].includes(node.role) || (isButton(node) && 'aria-expanded' in node.attributes)
  const cells = data.flatMap(({ slots }) => (slots[column] === slots[column + 1] ? [] : (slots[column] ?? [])))
  const operated = new Set(cells.filter(cell => allIn([cell]).some(isOperated)))
  return (
    (operated.size > 0 || data.length === 0) &&
    cells.every(cell => (operated.has(cell) ? textIn([cell], isOperated) === '' : isEmpty(cell)))
  )
}

/** `Sessions` above `Max` gives `Sessions Max` and `Max`. */
function namesOf(column: number, head: GridRow[]): Column {
  const cells = [...new Set(head.flatMap(({ slots }) => slots[column] ?? []))]
  const names = cells.map(cell => nameIn([cell]) || (cells.length === 1 ? cellOf([cell]).titles?.[0] : '') || '')
  const shown = names.filter(Boolean)
  // A heading may go on with a unit or a help link.
  const [start] = allIn(cells.slice(-1)).filter(({ role, text = '' }) => role === 'text' && /\p{L}/u.test(text))
  const all = [...shown.map((_, index) => shown.slice(index, index + 4).join(' ')), start ? nameIn([start]) : '']
  return [...new Set(all.filter(Boolean))]
}

function rowOf(row: GridRow, columns: number[]): Row {
  const { element, slots } = row
  const read = new Map(cellsOf(row).map(cell => [cell, cellOf([cell], element)]))
  const isShort = columns.some(column => !slots[column])
  // Outside a real table, the missing cell may be any.
  const isShifted =
    isShort &&
    element.attributes.role === 'row' &&
    element.parent?.role !== 'tbody' &&
    !slots.some(cell => cell?.attributes['aria-colindex'])
  const cells = columns.map((column, index): Cell => {
    const slot = slots[column]
    const cell = slot && read.get(slot)
    if (!cell) return { text: '', doubt: 'is missing from its row' }
    if (isShifted) return { ...cell, doubt: 'is in a row that has fewer cells than columns' }
    const goesOn = index > 0 && slot === slots[column - 1] && cell.text !== ''
    return goesOn ? { ...cell, doubt: 'spans several columns' } : cell
  })
  return { cells, lines: linesIn(cellsOf(row).filter(cell => !allIn([cell]).some(({ role }) => role === 'table'))) }
}
