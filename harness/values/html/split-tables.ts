// Joins the elements that a GUI draws for one table: its title, its headings, its body and its fixed columns.
import { nameIn } from './cells.ts'
import { cellsOf, isTable, type GridRow } from './grid.ts'
import { allIn, around, hasClass, isBlank, type Shown } from './shown.ts'
import { isEmpty, partsOfTable, type TablePart } from './table-parts.ts'

/** The tables that each element begins. One that only completes another has none. */
export function joinedParts(root: Shown): Map<Shown, TablePart[]> {
  const joined = new Map<Shown, TablePart[]>()
  const visit = (node: Shown, last: TablePart | undefined): TablePart | undefined => {
    if (node.text !== undefined) return isBlank(node) || node.role === 'image' ? last : undefined
    if (!isTable(node)) return node.children.reduce((before, child) => visit(child, before), last)
    const parts = partsOfTable(node)
    const [first] = parts
    for (const cell of new Set(parts.flatMap(({ head, body, foot }) => [...head, ...body, ...foot].flatMap(cellsOf))))
      visit(cell, undefined)
    if (last && first && parts.length === 1 && completes(first, last)) return last
    if (last && first && isTitle(last)) {
      first.titles.push(nameIn(last.head.flatMap(cellsOf).slice(0, 1)))
      joined.delete(last.element)
    }
    if (first && lacksBody(first)) first.doubt = 'has headings whose rows were not found'
    joined.set(node, parts)
    return parts.at(-1)
  }
  visit(root, undefined)
  return joined
}

/** Adds the part to the table before it, if they are one. */
function completes(part: TablePart, last: TablePart): boolean {
  const side = ['left', 'right'].find(one => hasClass(part.element, new RegExp(`table-v2__${one}$`)))
  if (side) {
    if (part.body.length !== last.body.length) last.doubt = 'has fixed columns whose rows differ from the others'
    for (const key of ['head', 'body'] as const)
      for (const [index, { slots }] of part[key].entries()) {
        const whole = last[key][index]?.slots
        whole?.splice(side === 'left' ? 0 : -slots.length, slots.length, ...slots)
      }
    return true
  }
  if (last.head.length === 0 || last.body.length > 0 || part.head.length > 0) return false
  const [headings = [], cells] = [last.head.at(-1)?.slots, widthOf(part.body)]
  // The headings may have a further cell above the scroll bar.
  const fits = cells <= headings.length && headings.slice(cells).every(cell => !cell || isEmpty(cell))
  if (!fits && part.body.length > 0) {
    if (!isTitle(last)) last.doubt = 'has headings that do not fit the rows below them'
    return false
  }
  if (cells > 0) for (const { slots } of last.head) slots.splice(cells)
  Object.assign(last, { element: part.element, body: part.body, foot: part.foot, gap: part.gap })
  delete last.doubt
  return true
}

/** As HAProxy draws the name of a proxy. */
function isTitle({ head, body }: TablePart): boolean {
  const [row, ...others] = head
  if (!row || others.length + body.length > 0) return false
  const [name, description, ...more] = cellsOf(row)
  return name !== undefined && more.length === 0 && (!description || isEmpty(description) || hasClass(name, /name$/))
}

function lacksBody({ element, head, body }: TablePart): boolean {
  const isHeader = (node: Shown): boolean => hasClass(node, /head(?:er)?(?:$|[-_](?:wrapper|table))/i)
  const groups = allIn([element]).filter(({ role }) => role === 'tbody' || role === 'rowgroup')
  const hasBody = groups.some(group => group !== head[0]?.element.parent)
  return head.length > 0 && body.length === 0 && !hasBody && around(element).slice(0, 3).some(isHeader)
}

function widthOf(rows: GridRow[]): number {
  return rows.reduce((most, { slots }) => Math.max(most, slots.length), 0)
}
