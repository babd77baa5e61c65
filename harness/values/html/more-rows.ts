// Finds what suggests that a page has more rows than were read. It goes by markup and place, never by words.
import type { Layout, MoreRows } from '../layout.ts'
import { textIn } from './cells.ts'
import { noteAmong } from './notes.ts'
import { pagingsOf, type Paging } from './paging.ts'
import { allIn, around, isButton, isField, type Shown } from './shown.ts'
import type { FoundTable, Structure } from './structure.ts'

/** `url` is that of the page. The further pages of those that are `turned` have been read. */
export function moreRowsIn(structure: Structure, url: string, turned: Paging[] = []): Pick<Layout, 'more'> {
  const whole = new Set(turned.flatMap(({ tables }) => tables))
  const pagings = pagingsOf(structure)
  const staysHere = ({ attributes: { href = '' } }: Shown): boolean => {
    const target = URL.parse(href, url)
    return !target?.protocol.startsWith('http') || target.pathname === URL.parse(url)?.pathname
  }
  const besideTables = structure.tables.flatMap((table, index): MoreRows[] => {
    if (whole.has(table)) return []
    const pagers = pagings.flatMap(({ pager, tables }) => (tables.includes(table) ? pager.element : []))
    const controls = table.total === table.rows.length ? [] : controlsAfter(table).filter(staysHere)
    const note = table.notes && noteAmong(table.notes, table.rows)
    return [note ?? [], [...pagers, ...controls].map(nameOf)].flat().map(sign => ({ sign, table: index }))
  })
  const paged = new Set(pagings.flatMap(({ pager, tables }) => (tables.length > 0 ? pager : [])))
  const loose = [
    ...structure.pagers.flatMap(pager => {
      const isPaging = (pager.pages ?? 0) > 1 || pagings.some(one => one.pager === pager)
      return isPaging && !paged.has(pager) ? pager.element : []
    }),
    ...structure.links.filter(link => /[?&][^=&]+=2(?:$|[&#])/.test(link.attributes.href ?? '') && staysHere(link)),
  ]
  const collapsed = structure.tables.flatMap(({ rowElements }, table) =>
    rowElements.some(isCollapsed) ? { sign: 'aria-expanded=false', table } : [],
  )
  const more = [
    ...besideTables,
    ...collapsed,
    ...(turned.length > 0 ? [] : loose.map(node => ({ sign: nameOf(node) }))),
  ]
  return more.length > 0 ? { more } : {}
}

/** One may be in a last row that spans the table. The button of another form only sends that form's fields. */
function controlsAfter({ element, following, notes, rowElements, columns }: FoundTable): Shown[] {
  const last = rowElements.at(-1)
  const spanning =
    last && columns.length > 1 && last.children.filter(({ role }) => role === 'cell').length === 1 ? [last] : []
  const isOtherForm = (node: Shown): boolean =>
    node.role === 'form' && !around(element).includes(node) && allIn([node]).some(isField)
  return allIn([...spanning, ...following.flat(), ...(notes?.below.flat() ?? [])]).filter(
    node => isButton(node) && !around(node).some(outer => outer.isDisabled || isOtherForm(outer)),
  )
}

/** A tree marks the row, or a button beside its name. A button in a column of its own only shows the row's details. */
function isCollapsed(row: Shown): boolean {
  const hides = ({ attributes }: Shown): boolean =>
    attributes['aria-expanded'] === 'false' && !attributes['aria-haspopup']
  const name = row.children.filter(cell => textIn([cell], hides) !== '').slice(0, 1)
  return row.role === 'row' && [row, ...allIn(name).filter(isButton)].some(hides)
}

function nameOf(node: Shown): string {
  return textIn([node], ({ isSecret }) => isSecret === true) || (node.attributes['aria-label'] ?? node.role)
}
