// How a page looks, without what lets somebody in.
import type { Page } from 'playwright-core'
import { note } from '../steps/notes.ts'
import { secretsOn } from './secrets-on-page.ts'

const pictureLimitMs = 4000

/** Undefined where the page cannot be painted: that is no evidence, and the expectation tells what was seen. */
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

/** What a page says is evidence of the step that reads it, and how it looks in the end. */
export function notePage(page: Page, words: () => string): void {
  const { host, pathname } = URL.parse(page.url()) ?? { host: '', pathname: page.url() }
  note(page, { title: `page ${host}${pathname}`, text: words, picture: () => pictureOf(page) })
}
