// Puts the cells of a table's rows into columns, as a browser does with `colspan`, `rowspan` and ARIA's indexes.
import { hasClass, type Shown } from './shown.ts'

export interface GridRow {
  element: Shown
  /** the cell in each column. One that spans several is in each of them */
  slots: (Shown | undefined)[]
}

export const mostColumns = 200

/** The virtual table of Ant Design has no roles. */
export const isTable = (node: Shown): boolean => node.role === 'table' || hasClass(node, /-table-tbody-virtual$/)
const isRow = (node: Shown): boolean => node.role === 'row' || hasClass(node, /-table-(?:expanded-)?row$/)
const isCell = (node: Shown): boolean => ['cell', 'columnheader'].includes(node.role) || hasClass(node, /-table-cell$/)

export function gridOf(table: Shown): GridRow[] {
  const rows: GridRow[] = []
  // A grid draws the fixed columns of a row separately, under the same index.
  const indexed = new Map<string | undefined, GridRow>()
  let spanning: { cell: Shown; until: number }[] = []
  for (const element of outermost(table, isRow)) {
    if (element.parent !== rows.at(-1)?.element.parent) spanning = []
    const index = element.attributes['aria-rowindex']
    const row = indexed.get(index) ?? { element, slots: [] }
    if (!indexed.has(index)) rows.push(row)
    if (index !== undefined) indexed.set(index, row)
    for (const [column, above] of spanning.entries())
      if (above && above.until >= rows.length) row.slots[column] = above.cell
    let column = 0
    for (const cell of outermost(element, isCell)) {
      while (row.slots[column]) column += 1
      column = (numberIn(cell, 'aria-colindex') ?? column + 1) - 1
      const end = Math.min(column + (spanOf(cell, 'colspan') ?? 1), mostColumns + 1)
      const height = cell.attributes.rowspan === '0' ? Infinity : (spanOf(cell, 'rowspan') ?? 1)
      for (; column < end; column += 1) {
        row.slots[column] = cell
        if (height > 1) spanning[column] = { cell, until: rows.length + height - 1 }
      }
    }
  }
  if (indexed.size === rows.length) rows.sort((a, b) => indexOf(a) - indexOf(b))
  return rows.map(({ element, slots }) => ({ element, slots: [...slots] }))
}

/** Each of its cells once. */
export function cellsOf({ slots }: GridRow): Shown[] {
  return [...new Set(slots)].filter(cell => cell !== undefined)
}

export function numberIn({ attributes }: Shown, name: string): number | undefined {
  const number = Number.parseInt(attributes[name] ?? '', 10)
  return number > 0 ? number : undefined
}

export function outermost({ children }: Shown, isWanted: (node: Shown) => boolean): Shown[] {
  return children.flatMap(child => (isWanted(child) ? child : outermost(child, isWanted)))
}

function spanOf(cell: Shown, name: string): number | undefined {
  return numberIn(cell, name) ?? numberIn(cell, `aria-${name}`)
}

function indexOf({ element }: GridRow): number {
  return numberIn(element, 'aria-rowindex') ?? 0
}
