// Reads the pages of a twin's simulated products, which mark their values with `data-field`.
import type { Page } from 'playwright-core'
import { notePage } from '../../../access/browser/picture.ts'
import { asEvidence } from '../../../text/secrets-in-text.ts'
import { NoPage } from '../../../access/browser/tab.ts'

export { NoPage }

/** The texts of a page's marked elements, as they are in the document. */
export interface SeenPage {
  status: number
  /** The final path, after redirects. */
  path: string
  fields: [string, string][]
  tabs: string[]
}

/**
 * Reads the page that is shown. With `fetched`, fetches that path in the current session and reads it without
 * rendering, which takes a twentieth of the work.
 */
export async function seen(page: Page, fetched?: { path: string; limitMs: number }): Promise<SeenPage> {
  const shown = await page.evaluate(async fetched => {
    let root: Document = document
    let [status, url] = [200, location.href]
    if (fetched) {
      const response = await fetch(fetched.path, { cache: 'no-store', signal: AbortSignal.timeout(fetched.limitMs) })
      root = new DOMParser().parseFromString(await response.text(), 'text/html')
      status = response.status
      url = response.url
    }
    return {
      status,
      path: new URL(url).pathname,
      fields: Array.from(root.querySelectorAll('[data-field]'), (element): [string, string] => [
        element.getAttribute('data-field') ?? '',
        element.textContent,
      ]),
      tabs: Array.from(root.querySelectorAll('[data-tab]'), element => element.textContent.trim()),
    }
  }, fetched)
  notePage(page, () => asEvidence(shown.fields.map(([name]) => `${name}: ${fieldOf(shown, name)}`).join('\n')))
  return shown
}

/** The text of a field, with whitespace collapsed. */
export function fieldOf({ fields }: Pick<SeenPage, 'fields'>, name: string): string {
  const field = fields.find(([mark]) => mark === name)
  if (!field) throw new NoPage(`the page has no field ${name}`)
  return field[1].replaceAll(/\s+/g, ' ').trim()
}

/** The first capture group of `pattern`. Throws if the field has another format. */
export function partOf(text: string, pattern: RegExp, name: string): string {
  const part = pattern.exec(text)?.[1]
  if (part === undefined) throw new NoPage(`the field ${name} says ${JSON.stringify(text)}`)
  return part
}
