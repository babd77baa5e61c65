// Waits until a page has finished loading and changing.
import type { Page } from 'playwright-core'
import type { PageReader } from '../../access/browser/page-reader.ts'
import type { Display } from '../../access/browser/display/display.ts'
import { textOf } from '../../access/browser/display/text.ts'
import { loading } from '../../text/word-lists.ts'
import { NotObserved } from '../../time/eventually.ts'

/** How long to wait for a page's network to be quiet. */
const idleLimitMs = 3000

export function idle(page: Page): Promise<void> {
  return page.waitForLoadState('networkidle', { timeout: idleLimitMs }).catch(() => undefined)
}

/** The page once it shows the same text twice in a row and for `forMs`, or as it is if it keeps changing. */
export async function settled(reader: PageReader, signal: AbortSignal, forMs = 0): Promise<Display> {
  let last = await reader.untilDisplayed('the page can be read', () => true, signal)
  let since = performance.now()
  const isUnchanged = (display: Display): boolean => {
    const isSame = textOf(display) === textOf(last) && display.pieces.length > 0
    last = display
    if (!isSame) since = performance.now()
    return isSame && performance.now() - since >= forMs
  }
  await happens(reader.within('2s').untilDisplayed('the page stops changing', isUnchanged, signal))
  return last
}

/** False if the wait runs out. */
export function happens(wait: Promise<unknown>): Promise<boolean> {
  return wait.then(
    () => true,
    (error: unknown) => {
      if (error instanceof NotObserved) return false
      throw error
    },
  )
}

export function isLoading({ pieces }: Display): boolean {
  return pieces.some(({ text }) => loading.test(text.trim()))
}
