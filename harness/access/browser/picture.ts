// Takes screenshots of pages, with secrets masked.
import type { Page } from 'playwright-core'
import { note } from '../../scenario/steps/notes.ts'
import { secretsOn } from './secrets-on-page.ts'

const pictureLimitMs = 4000

/** Undefined if the screenshot fails. The assertion still records the page's text. */
export async function pictureOf(page: Page): Promise<Uint8Array | undefined> {
  try {
    return await page.screenshot({
      fullPage: true,
      timeout: pictureLimitMs,
      mask: await secretsOn(page),
      maskColor: '#d5dae1',
    })
  } catch {
    return undefined
  }
}

/** Keeps the page's text, and later a screenshot, as evidence of the current step. */
export function notePage(page: Page, words: () => string): void {
  const { host, pathname } = URL.parse(page.url()) ?? { host: '', pathname: page.url() }
  note(page, { title: `page ${host}${pathname}`, text: words, picture: () => pictureOf(page) })
}
