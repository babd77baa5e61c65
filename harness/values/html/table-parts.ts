// Sorts the rows of a table element into titles, headings and body.
import { integerOf, isSum } from '../table-notes.ts'
import { nameIn, textIn } from './cells.ts'
import { cellsOf, gridOf, type GridRow } from './grid.ts'
import { allIn, hasClass, isField, type Shown } from './shown.ts'

/** One table for a reader. An element has several if other headings follow its first rows. */
export interface TablePart {
  element: Shown
  titles: string[]
  head: GridRow[]
  body: GridRow[]
  /** sums, or a pager */
  foot: GridRow[]
  doubt?: string
  gap?: string | undefined
}

export function partsOfTable(element: Shown): TablePart[] {
  const caption = nameIn(element.children.filter(({ role }) => role === 'caption'))
  const titles = [caption, element.attributes['aria-label'] ?? ''].filter(Boolean)
  const grid = gridOf(element)
  const filled = grid.filter(row => !isFiller(row))
  const { rows = [], foot = [] } = Object.groupBy(filled, row =>
    row.element.parent?.role === 'tfoot' ? 'foot' : 'rows',
  )
  const width = rows.reduce((most, { slots }) => Math.max(most, slots.length), 0)
  // The virtual table of Element Plus draws its headings last.
  const late = rows.filter(row => hasClass(row.element, /__header-row$/))
  const ordered = new Set([...late, ...rows])
  const bold = rows.some(isHeadings) ? undefined : boldRowAmong(rows)
  let part: TablePart = { element, titles, head: [], body: [], foot }
  const parts = [part]
  for (const row of ordered) {
    const isBanner = width > 1 && cellsOf(row).length === 1 && !cellsOf(row).some(isLabel)
    if (!isHeadings(row) && row !== bold) part.body.push(row)
    // Among the rows, it is the heading of a group.
    else if (isBanner && part.head.length + part.body.length === 0) part.titles.push(nameIn(cellsOf(row)))
    else if (isBanner || repeats(row, part)) continue
    else if (part.body.length === 0) part.head.push(row)
    else parts.push((part = { element, titles, head: [row], body: [], foot: [] }))
  }
  const hasStruckRow =
    allIn([element], ({ role }) => role === 'row' || role === 'caption').some(({ hasStruck }) => hasStruck) ||
    grid.some(row => isFiller(row) && allIn([row.element]).some(({ hasStruck }) => hasStruck))
  for (const [index, one] of parts.entries()) {
    if (hasStruckRow) one.gap = 'has a row that is struck through'
    else if (mayContinue(parts[index + 1], one)) one.gap = 'goes on with heading cells that may be a row'
  }
  return parts
}

/** Whether the headings of the next part may be a row that is only emphasized: they are not marked, known, or sums. */
function mayContinue(next: TablePart | undefined, { head, body }: TablePart): boolean {
  const [row, headings] = [next?.head[0], head.at(-1)]
  if (!row || !headings || row.element.parent?.role === 'thead') return false
  const textsOf = ({ slots }: GridRow): string[] => slots.map(cell => (cell ? textIn([cell]) : ''))
  const [texts, known, above] = [textsOf(row), textsOf(headings), body.map(textsOf)]
  if (texts.some((text, column) => text !== '' && text === known[column])) return false
  if (texts.length !== known.length && texts.length === next?.body[0]?.slots.length) return false
  const isSumAt = (text: string, column: number): boolean =>
    column === 0 ||
    text === '' ||
    isSum(
      integerOf(text),
      above.map(cells => cells[column] ?? ''),
    )
  return next?.body.length !== 0 || !texts.every(isSumAt)
}

/** The term of a `dl`, or the label of a component such as Descriptions, Statistic or a form item. */
export function isLabel(node: Shown): boolean {
  return ['dt', 'term'].includes(node.role) || hasClass(node, /(?:^|[-_])label$|statistic(?:-header|__head)$/)
}

/** Whether it has no text, picture or control. */
export function isEmpty(node: Shown): boolean {
  return !allIn([node]).some(
    one => one.text?.trim() || isField(one) || ['image', 'button', 'progressbar'].includes(one.role),
  )
}

/** A row that measures the columns, or only makes room. */
function isFiller(row: GridRow): boolean {
  const { attributes } = row.element
  return (
    attributes['aria-hidden'] === 'true' || cellsOf(row).every(cell => isEmpty(cell) && cell.role !== 'columnheader')
  )
}

function isHeadings(row: GridRow): boolean {
  const cells = cellsOf(row)
  const isHeading = ({ role, attributes }: Shown): boolean => role === 'columnheader' && attributes.scope !== 'row'
  if (row.element.parent?.role === 'thead') return true
  // In `<th>Peer<td>`, the value is missing. In `<td><th>Peer`, the corner is empty.
  return cells.some(isHeading) && cells.every((cell, index) => isHeading(cell) || (index === 0 && isEmpty(cell)))
}

/** Older GUIs mark their headings only by bold type. */
function boldRowAmong(rows: GridRow[]): GridRow | undefined {
  const [first, second] = rows.filter(row => cellsOf(row).length > 1)
  const isBold = (row: GridRow): boolean => {
    const texts = allIn(cellsOf(row)).filter(({ role, text }) => role === 'text' && text?.trim())
    return texts.length > 1 && texts.every(one => one.isBold) && cellsOf(row).every(({ role }) => role === 'cell')
  }
  return first && second && isBold(first) && !isBold(second) ? first : undefined
}

function repeats(row: GridRow, { head, body }: TablePart): boolean {
  const textsOf = (one: GridRow): string => JSON.stringify(cellsOf(one).map(cell => textIn([cell])))
  return body.length > 0 && head.slice(0, 3).some(one => textsOf(one) === textsOf(row))
}
