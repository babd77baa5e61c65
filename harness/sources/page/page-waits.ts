// Waits until a page has finished loading and changing.
import type { Page } from 'playwright-core'
import type { PageReader } from '../../access/browser/page-reader.ts'
import type { Seen } from '../../access/browser/page-query.ts'
import { NotObserved } from '../../time/eventually.ts'

/** How long to wait for a page's network to be quiet. */
const idleLimitMs = 3000

export function idle(page: Page): Promise<void> {
  return page.waitForLoadState('networkidle', { timeout: idleLimitMs }).catch(() => undefined)
}

/** The page once it shows the same text twice in a row, or as it is if it keeps changing. */
export async function settled(reader: PageReader, signal: AbortSignal): Promise<Seen> {
  let last = await reader.look(signal)
  const unchanged = (seen: Seen): Seen | undefined => {
    const isSame = seen.says(last) && seen.phrases.length > 0
    last = seen
    return isSame ? seen : undefined
  }
  await happens(reader.within('2s').until('the page stops changing', unchanged, signal))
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

export function isLoading(seen: Seen): boolean {
  return seen.phrases.some(({ text }) =>
    /^(?:loading|please wait|加载中|chargement|caricamento)[\p{L} ,]*(?:…|\.{3})$/iu.test(text),
  )
}
