// Decides which table a pager belongs to, and doubts the tables of which only a part is shown.
import type { Layout } from '../layout.ts'
import { noteAmong } from './notes.ts'
import type { Pager } from './pagers.ts'
import { around, type Shown } from './shown.ts'
import type { FoundTable, Structure } from './structure.ts'
import { gapBeside } from '../table-notes.ts'

export interface Paging {
  pager: Pager
  /** it belongs to one of these. Only turning the page tells which, if it is between two */
  tables: FoundTable[]
}

/** A list is paged only by a pager that is at most this many texts away. Lists are everywhere, as in menus. */
const nearTexts = 5
const mostPagers = 50

/** The pagers that have other pages. */
export function pagingsOf({ tables, pagers }: Structure): Paging[] {
  return pagers
    .filter(({ hasEarlier, hasLater }) => hasEarlier || hasLater)
    .slice(0, mostPagers)
    .map(pager => ({ pager, tables: tablesOf(pager, tables) }))
    .filter(({ pager, tables }) => !isProse(pager, tables))
}

/** A pager that has one page may still state how many rows that has. */
export function noteTotals({ tables, pagers }: Structure): void {
  for (const pager of pagers.slice(0, mostPagers).filter(({ hasEarlier, hasLater }) => !hasEarlier && !hasLater)) {
    const [table, other] = pager.total ? tablesOf(pager, tables) : []
    if (table && !other) table.total ??= pager.total
  }
}

/** `unread` says why the further pages were not read. The `whole` tables have them. */
export function layoutOf(structure: Structure, unread: string, whole = new Set<FoundTable>()): Layout {
  const beside = structure.pagers.length > mostPagers ? [structure] : pagingsOf(structure)
  const paged = new Set(beside.flatMap(({ tables }) => tables)).difference(whole)
  const doubts = structure.tables.map(table => table.doubt ?? (paged.has(table) ? unread : whyPartial(table)))
  return {
    tables: structure.tables.map((table, index) => {
      const { titles, columns, rows, notes } = table
      const doubt = doubts[index]
      const note = notes && !whole.has(table) ? noteAmong(notes, rows) : undefined
      const gap = table.gap ?? (note === undefined ? undefined : gapBeside(note))
      return { titles, columns, rows, ...(doubt && { doubt }), ...(gap && { gap }) }
    }),
    fields: [
      ...structure.fields,
      ...structure.tables.flatMap(({ fields }, index) => {
        const doubt = doubts[index] && `is in a table that ${doubts[index]}`
        return doubt ? fields.map(field => ({ ...field, value: { ...field.value, doubt } })) : fields
      }),
    ],
  }
}

export function whyPartial({ isLoading, total = 0, rows }: FoundTable): string | undefined {
  if (isLoading) return 'is still loading'
  return rows.length < total ? `has ${total} rows, of which ${rows.length} were read` : undefined
}

export function tablesOf(pager: Pager & { at: number }, tables: FoundTable[]): FoundTable[] {
  const { at, element, shown } = pager
  const outer = new Map(around(element).map((node, distance) => [node, distance]))
  const distanceTo = (node: Shown): number => outer.get(around(node).find(one => outer.has(one)) ?? node) ?? Infinity
  const hasHeadings = ({ columns }: FoundTable): boolean => columns.some(names => names.length > 0)
  const possible = tables
    .filter(table => hasHeadings(table) || (table.start - nearTexts <= at && at <= table.end + nearTexts))
    // A pager may be laid out as a table of its own.
    .filter(table => !outer.has(table.element) || table.rows.length > 1)
    .map(table => ({ table, distance: distanceTo(table.element) }))
  const least = possible.reduce((most, { distance }) => Math.min(most, distance), Infinity)
  const near = possible.filter(({ distance }) => distance === least).map(({ table }) => table)
  // A table inside a row ends before the table around it does.
  const before = near
    .filter(({ start }) => start < at)
    .reduce<FoundTable | undefined>((a, b) => (a && a.end >= b.end ? a : b), undefined)
  const beside = [before ?? [], near.find(({ start }) => start >= at) ?? []].flat()
  const counted = beside.filter(({ rows }) => rows.length === shown)
  return counted.length > 0 ? counted : beside
}

/** Three numbers in a line are a pager only if they count the rows of a table. */
function isProse({ element, shown, pages, controls }: Pager, tables: FoundTable[]): boolean {
  if (controls.next ?? controls.previous ?? controls.list ?? (controls.numbered.size > 0 ? element : undefined))
    return false
  return shown !== undefined && pages === undefined
    ? !tables.some(({ rows }) => rows.length === shown)
    : tables.length === 0
}
