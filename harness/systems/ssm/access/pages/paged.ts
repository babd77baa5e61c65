// Reads a list that SSM shows in pages. A list counts as read only if it has as many rows as its footer states.
import { longTimeouts } from '../../../../access/http/exchange.ts'
import type { PageReader } from '../../../../access/browser/page-reader.ts'
import type { Seen } from '../../../../access/browser/page-query.ts'
import { NoPage } from '../../../../access/browser/tab.ts'
import { anyOf, type SsmWording } from '../../labels.ts'
import { plain } from '../../parse/wording.ts'

export interface PagedList<Row> {
  /** for messages: `the licences` */
  called: string
  /** the rows that the page shows; undefined until it shows the list */
  read(seen: Seen): Row[] | undefined
}

export interface OpenWindow {
  reader: PageReader
  words: SsmWording
  signal: AbortSignal
}

/** A longer list would take minutes to read. */
const mostPages = 50

export async function allRows<Row>(list: PagedList<Row>, window: OpenWindow): Promise<Row[]> {
  return (await Array.fromAsync(pagesOf(list, window))).flat()
}

export async function firstPage<Row>(list: PagedList<Row>, window: OpenWindow): Promise<Row[]> {
  const first = await pagesOf(list, window).next()
  return first.done ? [] : first.value
}

/** Yields the rows of each page while the window shows it. */
export async function* pagesOf<Row>(
  list: PagedList<Row>,
  { reader, words, signal }: OpenWindow,
): AsyncGenerator<Row[]> {
  let listed = 0
  for (let page = 1; ; page += 1) {
    const { rows, pages, total } = await reader.within(`${longTimeouts.answerMs}ms`).until(
      `page ${page} of ${list.called}, with the number of records`,
      seen => {
        const [footer, rows] = [footerOf(seen), list.read(seen)]
        return footer?.page === page && rows ? { ...footer, rows } : undefined
      },
      signal,
    )
    if (pages > mostPages) throw new NoPage(`${list.called} fill ${pages} pages; Haywire reads at most ${mostPages}`)
    listed += rows.length
    if (page >= pages && listed !== total)
      throw new NoPage(`${list.called}: the footer says ${total} records, but ${listed} were listed`)
    yield rows
    if (page >= pages) return
    await reader.press(new RegExp(`${anyOf(words.nextPage).source}\\W*`), signal)
  }
}

/** `Showing All 8 Records` or `Showing Page 1 of 1 (4 Records)`, as in SSM-42. */
function footerOf({ phrases }: Seen): { page: number; pages: number; total: number } | undefined {
  const text = plain(phrases.map(phrase => phrase.text.replaceAll(/(?<=\d),(?=\d{3})/g, '')).join(' '))
  const [, page = '1', pages = '1', total] =
    /\bshowing (?:all |the latest |page (\d+) of (\d+) )(\d+) record/.exec(text) ?? []
  if (total !== undefined) return { page: Number(page), pages: Number(pages), total: Number(total) }
  return text.includes('no records found') ? { page: 1, pages: 1, total: 0 } : undefined
}
