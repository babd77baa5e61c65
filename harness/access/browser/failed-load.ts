// Tells when the browser could not load a page. It then shows an error page, on which waiting is pointless.
import type { Page } from 'playwright-core'

/** Aborts at the page's first failed load, with the browser's reason. */
export function whenLoadFails(page: Page): AbortSignal {
  const failed = new AbortController()
  page.on('requestfailed', request => {
    const reason = request.failure()?.errorText ?? ''
    // A download, or a load that another one replaces, is aborted and leaves no error page.
    if (request.isNavigationRequest() && request.frame() === page.mainFrame() && reason !== 'net::ERR_ABORTED')
      failed.abort(new Error(`${request.url()} did not load: ${reason}`))
  })
  return failed.signal
}
