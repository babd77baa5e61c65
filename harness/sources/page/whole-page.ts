// Reads as much of a page as a source needs: its scrolling lists always, and further pages if its answer may be there.
import type { Display } from '../../access/browser/display/display.ts'
import { named } from '../../values/selection.ts'
import { layoutOf, pagingsOf, whyPartial, type Paging } from '../../values/html/paging.ts'
import type { Shown } from '../../values/html/shown.ts'
import type { FoundTable } from '../../values/html/structure.ts'
import type { Source } from '../keys.ts'
import type { Output } from '../output.ts'
import { addFurtherPages, isOperable, PagesUnread, type Browsing } from './further-pages.ts'
import { viewOf, type View } from './page-text.ts'
import { scrolledViewOf } from './scrolled-text.ts'

interface Reading extends Omit<Browsing, 'look'> {
  source: Source
  isValue: boolean | undefined
  /** the page once it has been drawn */
  look(): Promise<Display>
}

const unread = 'has further pages'

/** The page as it is, without scrolling or paging. */
export function shownOutputOf(display: Display): Output {
  const { output, structure } = viewOf(display)
  return { ...output, layout: layoutOf(structure, unread) }
}

export async function wholeOutputOf(display: Display, reading: Reading): Promise<Output> {
  const { deadline } = reading
  const look = async (): Promise<View> => scrolledViewOf(await reading.look(), reading.look, deadline)
  const awaited = (view: View): FoundTable[] => view.structure.tables.filter(table => isNeeded(table, view, reading))
  let view = await scrolledViewOf(display, reading.look, deadline)
  while (awaited(view).some(({ isLoading }) => isLoading) && performance.now() < deadline) view = await look()
  const whole = new Set<FoundTable>()
  const problems: string[] = []
  const pagings = pagingsOf(view.structure).filter(paging => isWanted(paging, view, reading))
  if (reading.source.xpath !== undefined && (pagings.length > 0 || view.isScrolled))
    return {
      ...view.output,
      incomplete: 'has rows that `xpath` does not see, on further pages or out of view: use `cell`',
    }
  // A table may have a pager above and below it.
  for (const paging of pagings.toSorted((a, b) => Number(isOperable(b.pager)) - Number(isOperable(a.pager)))) {
    if (paging.tables.some(table => whole.has(table)) && paging.tables.length === 1) continue
    for (const table of paging.tables) whole.add(table)
    await addFurtherPages(view, paging, { ...reading, look }).catch((error: unknown) => {
      if (!(error instanceof PagesUnread)) throw error
      problems.push(error.message)
      for (const table of paging.tables) table.doubt = error.message
    })
  }
  const [problem] = [...problems, ...awaited(view).flatMap(table => whyPartial(table) ?? [])]
  const incomplete = view.output.incomplete ?? (problem && `has a table that ${problem}`)
  return { ...view.output, layout: layoutOf(view.structure, unread, whole), ...(incomplete && { incomplete }) }
}

/** A text that must appear is looked for only where a person sees it. */
function needsAllRows({ source, isValue }: Reading): boolean {
  const { absent, equals, oneOf, noneOf, count, xpath } = source
  return isValue === true || [absent, equals, oneOf, noneOf, count, xpath].some(key => key !== undefined)
}

function isNeeded(table: FoundTable, view: View, reading: Reading): boolean {
  const { cell, field } = reading.source
  if (!isReachable(table.element, view)) return false
  if (field) return named(field.at(-1) ?? '', table.fields, ({ label }) => [label]).length > 0
  if (!cell) return needsAllRows(reading)
  const names = [cell.column ?? [], typeof cell.row === 'object' ? Object.keys(cell.row) : []].flat()
  const hasColumn = (name: string): boolean => /^\d+$/.test(name) || named(name, table.columns, own => own).length > 0
  return (
    (cell.table === undefined || named(cell.table, table.titles, own => [own]).length > 0) && names.every(hasColumn)
  )
}

function isWanted({ pager, tables }: Paging, view: View, reading: Reading): boolean {
  if (tables.length > 0) return tables.some(table => isNeeded(table, view, reading))
  const { cell, field } = reading.source
  return !cell && !field && needsAllRows(reading) && isReachable(pager.element, view)
}

/** A dialog covers the rest of the page. */
function isReachable(element: Shown, { display, parts }: View): boolean {
  const isModal = (part: { isModal?: boolean; isUnseen?: boolean }): boolean => part.isModal === true && !part.isUnseen
  return !display.parts.some(isModal) || parts.get(element)?.around.some(isModal) === true
}
