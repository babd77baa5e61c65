// Submits a form and waits for the resulting page, ignoring any other page that the browser loads meanwhile.
import type { Page, Request } from 'playwright-core'
import { AccessError } from '../../../../access.ts'
import { sayMs } from '../../../../time/duration.ts'
import { asLongAsItTakes, dropped, loadOnce, pageLimitMs } from '../../../../access/browser/tab.ts'

/**
 * Submits a form with `click`, and waits for its response and the resulting page. Ignores reloads that the browser
 * makes because this host gained or lost a network interface. If the browser drops the resulting page, requests it
 * again. The form itself is never resent, because it might take effect twice.
 *
 * Rejects with the browser's error if a request fails. If the form had already exceeded the page timeout when it was
 * dropped, the product may be at fault, so it rejects with an AccessError of kind `broken`.
 */
export async function clickThrough(
  page: Page,
  click: () => Promise<void>,
  options: { timeout: number; signal: AbortSignal },
): Promise<void> {
  await page.evaluate(() => {
    document.documentElement.dataset.left = 'yes'
  })
  const came = page
    .waitForEvent('requestfinished', {
      predicate: async request => comesOfForm(request) && !(await leadsOn(request)),
      ...options,
    })
    .then(() => undefined)
  const cutOff = page.waitForEvent('requestfailed', { predicate: comesOfForm, ...options })
  // The wait that loses the race times out later, and nothing awaits it.
  for (const wait of [came, cutOff]) wait.catch(() => undefined)
  const sentAt = performance.now()
  const [lost] = await Promise.all([Promise.race([came, cutOff]), click()])
  if (lost) {
    const error = new Error(lost.failure()?.errorText ?? 'the form was not answered')
    const waitedMs = performance.now() - sentAt
    if (dropped(error) && waitedMs > pageLimitMs)
      throw new AccessError(
        'broken',
        `the form had no response after ${sayMs(waitedMs)}, and was then dropped because this host gained or lost ` +
          `a network interface`,
        { cause: error },
      )
    if (lost.method() === 'POST' || !dropped(error)) throw error
    await asLongAsItTakes(limitMs => loadOnce(page, lost.url(), { timeout: limitMs, signal: options.signal }))
  }
  await page.waitForFunction(
    () => document.readyState !== 'loading' && document.documentElement.dataset.left === undefined,
    undefined,
    options,
  )
}

/** Whether this is a form submission or a redirect from one. */
function comesOfForm(request: Request): boolean {
  const from = request.redirectedFrom()
  return from ? comesOfForm(from) : request.isNavigationRequest() && request.method() === 'POST'
}

/** The redirects that a browser follows automatically (RFC 9110, 15.4). */
const redirects = [301, 302, 303, 307, 308]

/** Whether the response is a redirect. */
async function leadsOn(request: Request): Promise<boolean> {
  return redirects.includes((await request.response())?.status() ?? 0)
}
