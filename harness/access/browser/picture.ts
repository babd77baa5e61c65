// Takes screenshots of pages, with secrets masked.
import type { Page } from 'playwright-core'
import { note } from '../../scenario/steps/notes.ts'
import { picturedLines } from '../../scenario/steps/crops.ts'
import { aborted, limited } from '../../time/deadline.ts'
import { displayOf } from './display/display.ts'
import { picturedLinesOf } from './display/pictured-lines.ts'
import { scanTimeoutMs, secretsOn } from './secrets-on-page.ts'

const pictureLimitMs = 4000

/** Undefined if the screenshot fails. The assertion still records the page's text. */
export async function pictureOf(page: Page): Promise<Uint8Array | undefined> {
  try {
    using scan = limited(scanTimeoutMs)
    const display = await displayOf(page, scan.signal)
    const picture = await page.screenshot({
      fullPage: true,
      timeout: pictureLimitMs,
      mask: await secretsOn(page, display),
      maskColor: '#d5dae1',
    })
    using limit = limited(scanTimeoutMs)
    // Without its lines, no report shows the picture.
    const lines = await Promise.race([picturedLinesOf(page, display), aborted(limit.signal)]).catch(() => [])
    picturedLines.set(picture, lines)
    return picture
  } catch {
    return undefined
  }
}

/** Keeps the page's text, and later a screenshot, as evidence of the current step. */
export function notePage(page: Page, words: () => string): void {
  const { host, pathname } = URL.parse(page.url()) ?? { host: '', pathname: page.url() }
  note(page, { title: `page ${host}${pathname}`, text: words, picture: () => pictureOf(page) })
}
