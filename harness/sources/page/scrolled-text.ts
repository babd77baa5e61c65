// Reads the whole of a list that draws only the rows in view, by scrolling through it as a person would.
import type { Display } from '../../access/browser/display/display.ts'
import type { Part } from '../../access/browser/display/parts.ts'
import { piecesIn } from '../../access/browser/display/pieces.ts'
import { bringIntoView, hasRoomForMore, nextTop, scroll } from '../../access/browser/scrolling.ts'
import type { FoundTable } from '../../values/html/structure.ts'
import type { Row } from '../../values/layout.ts'
import { counterpartOf, merged, viewOf, type View } from './page-text.ts'

const unreadRows = 'has a list that is too long to scroll through: filter it, or set `timeout`'
const unjoined = 'draws only the rows in view, and they could not be put together'

/** `look` returns the page once it has been drawn. The output is incomplete if the scrolling ends after `deadline`. */
export async function scrolledViewOf(display: Display, look: () => Promise<Display>, deadline: number): Promise<View> {
  const view = viewOf(display)
  for (const list of new Set(display.pieces.flatMap(({ part }) => part.around))) {
    if (!list.scroll || !hasRoomForMore(list, display)) continue
    const { top, height } = list.scroll
    await using _ = { [Symbol.asyncDispose]: () => scroll(list, top) }
    const lookAt = (y: number): Promise<Display> => scroll(list, y).then(look)
    // The room may be mere padding.
    if (reachOf(list, await lookAt(top > 0 ? 0 : height)) === reachOf(list, display)) continue
    view.isScrolled = true
    const views: View[] = []
    let y: number | undefined = 0
    while (y !== undefined && performance.now() <= deadline) {
      const further = viewOf(await lookAt(y))
      views.push(further)
      view.output = merged(view.output, further.output)
      y = nextTop(list, further.display, y)
    }
    if (y !== undefined) view.output.incomplete = unreadRows
    for (const table of view.structure.tables.filter(one => isIn(list, one, view)))
      if (y === undefined) join(table, list, view, views)
      else table.doubt = 'is too long to scroll through: filter it, or set `timeout`'
  }
  return view
}

/** Whether one of these tables gets further rows when its last one comes into view, as an endless list does. */
export async function growsOnScroll(tables: FoundTable[], view: View, look: () => Promise<Display>): Promise<boolean> {
  for (const table of tables) {
    const last = table.rowElements.at(-1)
    const row = last && view.parts.get(last)
    await using scrolled = row && (await bringIntoView(row))
    const further = scrolled && counterpartOf(table, view, viewOf(await look()))
    if (further && (further.isLoading || further.rows.length > table.rows.length)) return true
  }
  return false
}

/** How far its content reaches. Unlike its text, that stays the same if a value changes in place. */
function reachOf({ ref }: Part, { pieces }: Display): string {
  const own = piecesIn(ref, pieces)
  const list = own[0]?.part.around.find(one => one.ref === ref)
  const tops = own.map(({ box }) => Math.round(box.y - (list?.box.y ?? 0) + (list?.scroll?.top ?? 0)))
  return `${own.length} ${Math.max(...tops)}`
}

function isIn(list: Part, { rowElements: [row] }: FoundTable, { parts }: View): boolean {
  return row !== undefined && parts.get(row)?.around.includes(list) === true
}

/** Each view must show a row of the one before, or rows may lie between them. */
function join(table: FoundTable, list: Part, own: View, views: View[]): void {
  const rows = new Map<string, Row>()
  table.fields = []
  for (const view of views) {
    const seen = counterpartOf(table, own, view)
    const keys = seen?.rowElements.map(row => keyOf(view.parts.get(row), list)) ?? []
    const continues = rows.size === 0 || keys.some(key => rows.has(key))
    if (!seen || seen.isLoading || !continues || new Set(keys).size < keys.length)
      table.doubt ??= seen?.doubt ?? unjoined
    const fresh = new Set(seen?.rows.flatMap((row, index) => (rows.has(keys[index] ?? '') ? [] : row.lines)))
    table.fields.push(...(seen?.fields.filter(({ lines }) => lines.some(line => fresh.has(line))) ?? []))
    for (const [index, row] of seen?.rows.entries() ?? []) rows.set(keys[index] ?? '', row)
  }
  table.rows = [...rows.values()]
}

/** A row's own key, or else its place in the list. */
function keyOf(row: Part | undefined, { ref }: Part): string {
  const { 'aria-rowindex': index, 'data-row-key': key } = row?.marks?.attributes ?? {}
  const list = row?.around.find(one => one.ref === ref)
  return index ?? key ?? String(Math.round((row?.box.y ?? 0) - (list?.box.y ?? 0) + (list?.scroll?.top ?? 0)))
}
