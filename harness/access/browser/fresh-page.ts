// Opens pages that always ask the server, so that nothing is judged from the browser's cache.
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { markScriptedLinks } from './scripted-links.ts'
import { follow } from './trail.ts'

export const contextOptions: BrowserContextOptions = {
  // The browser does not know the twin's CA. The certificate is verified by probes/http.ts instead.
  ignoreHTTPSErrors: true,
  viewport: { width: 1280, height: 900 },
  reducedMotion: 'reduce',
  serviceWorkers: 'block',
}

/** If a connection that was used before breaks, Chromium silently sends the request again, even a POST. */
export const sentOnce = { connection: 'close' }

export async function freshPageIn(context: BrowserContext): Promise<Page> {
  await context.addInitScript(markScriptedLinks)
  const page = await context.newPage()
  follow(page)
  await page.setExtraHTTPHeaders(sentOnce)
  const devTools = await context.newCDPSession(page)
  await devTools.send('Network.enable')
  await devTools.send('Network.setCacheDisabled', { cacheDisabled: true })
  return page
}
