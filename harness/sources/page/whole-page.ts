// Reads as much of a page as a source needs: its scrolling lists always, and further pages if its answer may be there.
import type { Display } from '../../access/browser/display/display.ts'
import { named } from '../../values/selection.ts'
import { layoutOf, pagingsOf, whyPartial, type Paging } from '../../values/html/paging.ts'
import type { Shown } from '../../values/html/shown.ts'
import type { FoundTable } from '../../values/html/structure.ts'
import type { Output } from '../output.ts'
import { addFurtherPages, isOperable, PagesUnread, type Browsing } from './further-pages.ts'
import { viewOf, type View } from './page-text.ts'
import { growsOnScroll, scrolledViewOf } from './scrolled-text.ts'
import { moreRowsIn } from '../../values/html/more-rows.ts'
import { isJudged, isLeftOut, needsAllRows, type RowReading } from '../unread-rows.ts'

interface Reading extends Omit<Browsing, 'look'>, RowReading {
  /** the page once it has been drawn */
  look(): Promise<Display>
}

const unread = 'has further pages'
const unseen = 'has rows that `xpath` does not see, on further pages or out of view: use `cell`'

/** The page as it is, without scrolling or paging. */
export function shownOutputOf(display: Display): Output {
  const { output, structure } = viewOf(display)
  return { ...output, layout: layoutOf(structure, unread) }
}

export async function wholeOutputOf(display: Display, reading: Reading): Promise<Output> {
  const { source, deadline } = reading
  const look = async (): Promise<View> => scrolledViewOf(await reading.look(), reading.look, deadline)
  const needed = (view: View): FoundTable[] => view.structure.tables.filter(table => isNeeded(table, view, reading))
  let view = await scrolledViewOf(display, reading.look, deadline)
  while (needed(view).some(({ isLoading }) => isLoading) && performance.now() < deadline) view = await look()
  const pagings = pagingsOf(view.structure).filter(paging => isWanted(paging, view, reading))
  if (source.xpath !== undefined && (pagings.length > 0 || view.isScrolled))
    return { ...view.output, incomplete: unseen }
  const tables = needed(view)
  // A row that `only` names may be on any page, but a table that has none of its kind need not be whole.
  const matters = (table: FoundTable): boolean => !isLeftOut(table, view.output, reading)
  const turned = new Set<FoundTable>()
  let problem: string | undefined
  // A table may have a pager above and below it.
  for (const paging of pagings.toSorted((a, b) => Number(isOperable(b.pager)) - Number(isOperable(a.pager)))) {
    if (paging.tables.length > 0 && paging.tables.every(table => turned.has(table))) continue
    for (const table of paging.tables) turned.add(table)
    await addFurtherPages(view, paging, { ...reading, look }).catch((error: unknown) => {
      if (!(error instanceof PagesUnread)) throw error
      if (paging.tables.length === 0 || paging.tables.some(matters)) problem ??= error.message
      for (const table of paging.tables) table.doubt = error.message
    })
  }
  problem ??= tables.filter(matters).map(whyPartial).find(Boolean)
  const incomplete = view.output.incomplete ?? (problem && `showed a table that ${problem}`)
  const more = moreRowsIn(view.structure, reading.page.url(), pagings)
  const layout = { ...layoutOf(view.structure, unread, turned), ...more }
  const unpaged = needsAllRows(reading) ? tables.filter(table => !turned.has(table) && matters(table)) : []
  const growing = (await growsOnScroll(unpaged, view, reading.look)) && { growsOnScroll: true as const }
  return { ...view.output, layout, ...growing, ...(incomplete && { incomplete, lacksRows: true }) }
}

function isNeeded(table: FoundTable, view: View, reading: Reading): boolean {
  const label = reading.source.field?.at(-1)
  const hasField = label !== undefined && named(label, table.fields, field => [field.label]).length > 0
  return isReachable(table.element, view) && (hasField || isJudged(table, view.output, reading))
}

function isWanted({ pager, tables }: Paging, view: View, reading: Reading): boolean {
  if (tables.length > 0) return tables.some(table => isNeeded(table, view, reading))
  const { cell, field } = reading.source
  return !cell && !field && needsAllRows(reading) && isReachable(pager.element, view)
}

/** A dialog covers the rest of the page. */
function isReachable(element: Shown, { display, parts }: View): boolean {
  const isModal = (part: { isModal?: boolean; isUnseen?: boolean }): boolean => part.isModal === true && !part.isUnseen
  return !display.parts?.some(isModal) || parts.get(element)?.around.some(isModal) === true
}
