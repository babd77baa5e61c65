// Navigates the web UI's menus. Some open on hover and some on click, and two entries may have the same name.
import type { Page } from 'playwright-core'
import type { PageReader } from '../../../access/browser/page-reader.ts'
import type { Phrase } from '../../../access/browser/phrases.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { eventually, NotObserved } from '../../../time/eventually.ts'

/** A point outside all menus: the lower left corner of the page. */
const away = { x: 1, y: 898 }
/** A menu that opens on hover has opened by then. */
const opensWithin = '500ms'

/** Opens the named menus in turn, and clicks the last entry. */
export async function choose(page: Page, reader: PageReader, names: RegExp[], signal: AbortSignal): Promise<void> {
  await page.mouse.move(away.x, away.y)
  let closed: Seen | undefined
  for (const [index, name] of names.slice(0, -1).entries()) {
    const next = names[index + 1] ?? name
    const { seen, entry } = await reader.until(
      `the menu ${name.source}`,
      seen => {
        const entry = entryIn(seen, name, closed)
        return entry && { seen, entry }
      },
      signal,
    )
    closed = seen
    const { x, y, width, height } = entry.box
    await page.mouse.move(x + width / 2, y + height / 2)
    if (!(await opens(reader, next, seen, signal))) await page.mouse.click(x + width / 2, y + height / 2)
  }
  const last = names.at(-1)
  // In Status > Calls > Calls, the name alone also matches the menu.
  if (last && last.source === names.at(-2)?.source)
    await reader.pressFound(String(last), seen => entryIn(seen, last, closed), signal)
  else if (last) await reader.press(last, signal)
  // An open menu hides what is below it.
  await page.mouse.move(away.x, away.y)
}

/** The topmost entry with this name that was not visible `before`, and so belongs to the menu that just opened. */
function entryIn({ phrases }: Seen, name: RegExp, before: Seen | undefined): Phrase | undefined {
  const exact = new RegExp(`^\\s*(?:${name.source})\\s*$`, 'i')
  const known = new Set(before?.phrases.map(placeOf))
  return phrases
    .filter(phrase => exact.test(phrase.text) && phrase.box.height > 0 && !known.has(placeOf(phrase)))
    .toSorted((a, b) => a.box.y - b.box.y)[0]
}

function placeOf({ text, box: { x, y } }: Phrase): string {
  return `${text} ${x} ${y}`
}

async function opens(reader: PageReader, name: RegExp, before: Seen, signal: AbortSignal): Promise<boolean> {
  try {
    await eventually(
      `the menu with ${name.source}`,
      async signal => {
        const entry = entryIn(await reader.look(signal), name, before)
        return { value: entry, satisfied: entry !== undefined, observed: 'it is closed' }
      },
      { within: opensWithin, every: '50ms', signal },
    )
    return true
  } catch (error) {
    if (!(error instanceof NotObserved)) throw error
    // On a busy host no look may have ended in time, and a click on an open menu could leave the page.
    return entryIn(await reader.look(signal), name, before) !== undefined
  }
}
