// Reads all pages of a table by its pager, from the first, and returns to the page that was shown.
import type { Page } from 'playwright-core'
import { elementOf, type Part } from '../../access/browser/display/parts.ts'
import type { Limits } from '../../access/browser/operate.ts'
import type { PageReader } from '../../access/browser/page-reader.ts'
import { messageOf } from '../../text/error-text.ts'
import type { Pager } from '../../values/html/pagers.ts'
import { tablesOf, type Paging } from '../../values/html/paging.ts'
import { around, linesIn } from '../../values/html/shown.ts'
import type { FoundTable } from '../../values/html/structure.ts'
import { counterpartOf, merged, type View } from './page-text.ts'

export interface Browsing {
  page: Page
  reader: PageReader
  signal: AbortSignal
  /** the whole of the page once it has been drawn */
  look(): Promise<View>
  /** until when to read further pages, by `performance.now()` */
  deadline: number
}

/** Its message completes the sentence `the table …`. */
export class PagesUnread extends Error {}

const mostPages = 100
/** How long the way back may take after the deadline. */
const returnMs = 3000
const unclickable = 'has a pager that could not be clicked'
const tooMany = `has more pages than can be read in time, or than ${mostPages}: filter it, or set \`timeout\``
const inoperable = 'has further pages, and a pager that Haywire does not know: add steps that show all rows'

/** Adds the other pages to the view's output and to the pager's table. Rejects with `PagesUnread`. */
export async function addFurtherPages(view: View, paging: Paging, browsing: Browsing): Promise<void> {
  const turner = new Turner(view, paging, browsing)
  if ((paging.pager.pages ?? 0) > mostPages) throw new PagesUnread(tooMany)
  await using _ = { [Symbol.asyncDispose]: () => turner.goBack() }
  const earlier: View[] = []
  while (turner.pager?.hasEarlier) earlier.unshift(await turner.turn(-1))
  await turner.goBack()
  const later: View[] = []
  if (turner.offset !== 0) throw new PagesUnread(inoperable)
  while (turner.pager?.hasLater) later.push(await turner.turn(1))
  const views = [...earlier, view, ...later]
  const pagers = views.flatMap(one => turner.pagerIn(one) ?? [])
  const { pages = views.length, total } = paging.pager
  if (pagers.some(one => one.total !== total) || views.length !== pages)
    throw new PagesUnread('changed while its pages were read')
  const paged = paging.tables.filter(
    table => new Set(views.map(one => turner.rowsOf(table, one))).size === views.length,
  )
  const [table] = paged
  if (paging.tables.length > 0 && paged.length !== 1)
    throw new PagesUnread('has a pager that may belong to another table')
  const rowsIn = (one: View): string[] => (table ? turner.rowsOf(table, one).split('\n') : [])
  const [first = view, ...others] = views
  const output = others.reduce((known, one) => merged(known, one.output, rowsIn(one)), first.output)
  view.output = { ...output, controls: view.output.controls }
  if (!table) return
  const parts = views.flatMap(one => counterpartOf(table, view, one) ?? [])
  Object.assign(table, {
    rows: parts.flatMap(({ rows }) => rows),
    fields: parts.flatMap(({ fields }) => fields),
    doubt: parts.map(({ doubt }) => doubt).find(Boolean),
    total: total ?? table.total,
  })
}

class Turner {
  readonly #start: View
  readonly #paging: Paging
  readonly #browsing: Browsing
  #view: View
  /** the pages from the one that was shown to the one that is */
  offset = 0
  #turns = 0
  /** how many turns have loaded another address */
  #loads = 0

  constructor(view: View, paging: Paging, browsing: Browsing) {
    this.#start = this.#view = view
    this.#paging = paging
    this.#browsing = browsing
  }

  get pager(): Pager | undefined {
    return this.pagerIn(this.#view)
  }

  /** The last page may have none. */
  pagerIn(view: View): Pager | undefined {
    const { pager, tables } = this.#paging
    if (view === this.#start) return pager
    const own = tables.map(table => counterpartOf(table, this.#start, view))
    const { pagers, tables: all } = view.structure
    const beside = pagers.filter(one => tables.length === 0 || tablesOf(one, all).some(table => own.includes(table)))
    const kindOf = ({ element }: Pager): string => `${around(element).length} ${element.attributes.class}`
    const alike = (list: Pager[]): Pager[] => list.filter(one => kindOf(one) === kindOf(pager))
    const place = alike(this.#start.structure.pagers).findIndex(({ element }) => element === pager.element)
    const same = alike(pagers)[place]
    return beside.find(one => one === same) ?? beside.find(isOperable) ?? beside[0]
  }

  rowsOf(table: FoundTable, view: View): string {
    const { rowElements = [], isLoading } = counterpartOf(table, this.#start, view) ?? {}
    return isLoading ? '' : linesIn(rowElements).join('\n')
  }

  async turn(by: 1 | -1): Promise<View> {
    if ((this.#turns += 1) >= mostPages || performance.now() > this.#browsing.deadline) throw new PagesUnread(tooMany)
    await this.#move(by)
    return this.#view
  }

  /** A GUI may remember the page, and the screenshot shows it. */
  async goBack(): Promise<void> {
    const { page, signal, deadline } = this.#browsing
    try {
      while (this.offset !== 0 && performance.now() < deadline + returnMs) {
        const { list, numbered } = this.pager?.controls ?? {}
        const isDirect = list !== undefined || numbered?.has(this.#paging.pager.page ?? 0)
        if (!this.pager && this.#loads === this.offset) {
          for (; this.offset > 0; this.offset -= 1)
            await page.goBack({ signal, timeout: returnMs }).catch(() => signal.throwIfAborted())
        } else await this.#move(isDirect ? -this.offset : -Math.sign(this.offset))
      }
    } catch (error) {
      if (!(error instanceof PagesUnread)) throw error
    }
  }

  async #move(by: number): Promise<void> {
    const { page, look } = this.#browsing
    const url = page.url()
    const wanted = this.pager?.page === undefined ? undefined : this.pager.page + by
    const limit = Math.max(this.#browsing.deadline, performance.now() + returnMs)
    // A page that refreshes itself draws its pager again.
    while (!(await this.#press(by, wanted, limit))) {
      if (performance.now() > limit) throw new PagesUnread(unclickable)
      this.#view = await look()
    }
    const before = this.#view
    this.offset += by
    do this.#view = await look()
    while (!this.#differs(before) && performance.now() < limit)
    this.#loads += Number(page.url() !== url)
    const shown = this.pager?.page ?? wanted
    if (!this.#differs(before) || (wanted !== undefined && shown !== wanted))
      throw new PagesUnread('has a further page that did not appear')
  }

  async #press(by: number, wanted: number | undefined, limit: number): Promise<boolean> {
    const { reader, signal } = this.#browsing
    const { previous, next, list, numbered } = this.pager?.controls ?? {}
    const control = list ?? { [-1]: previous, 1: next }[by] ?? numbered?.get(wanted ?? 0)
    if (!control) throw new PagesUnread(inoperable)
    const limits = { signal, timeout: Math.max(1, limit - performance.now()) }
    let isDone = false
    await reader.awaitingAnswers(async () => {
      isDone = await operate(this.#view.parts.get(control), list && String(wanted), limits)
    }, signal)
    return isDone
  }

  /** A pager moves before its rows have arrived. */
  #differs(before: View): boolean {
    const { tables } = this.#paging
    const contents = (view: View): string[] => {
      const own = new Set(linesIn(view.structure.pagers.map(({ element }) => element)))
      const rest = view.output.text.split('\n').filter(line => !own.has(line))
      return tables.length > 0 ? tables.map(table => this.rowsOf(table, view)) : [rest.join('\n')]
    }
    const former = contents(before)
    return contents(this.#view).some((rows, index) => rows !== '' && rows !== former[index])
  }
}

export function isOperable({ controls: { previous, next, list, numbered } }: Pager): boolean {
  return (previous ?? next ?? list) !== undefined || numbered.size > 0
}

/** False if the page has replaced the control, and nothing was done. */
async function operate(control: Part | undefined, option: string | undefined, limits: Limits): Promise<boolean> {
  const { id } = control?.marks?.attributes ?? {}
  try {
    // RabbitMQ draws its list again every 5 s, which a busy host needs for one look.
    if (control && id && option !== undefined) {
      await control.frame.locator(`select[id=${JSON.stringify(id)}]`).selectOption({ label: option }, limits)
      return true
    }
    await using element = control ? await elementOf(control) : null
    await (option === undefined ? element?.click(limits) : element?.selectOption({ label: option }, limits))
    return element !== null
  } catch (cause) {
    limits.signal.throwIfAborted()
    if (/not attached to the DOM/.test(messageOf(cause))) return false
    throw new PagesUnread(unclickable, { cause })
  }
}
