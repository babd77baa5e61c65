// Opens pages that always ask the server, so that nothing is judged from the browser's cache.
import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { markScriptedLinks } from './scripted-links.ts'
import { follow } from './trail.ts'
import { isReplaying } from '../../tape.ts'
import { startBrowserProxy, type BrowserProxy, type Route } from './browser-proxy.ts'

export type HttpLogin = Pick<BrowserContextOptions, 'httpCredentials'>

/** A session whose TLS connections are all verified. */
export async function verifyingContext(
  browser: Browser,
  route: Route,
  login: HttpLogin = {},
): Promise<{ context: BrowserContext; proxy: BrowserProxy | undefined }> {
  const proxy = isReplaying() ? undefined : await startBrowserProxy(route)
  const context = await browser.newContext({
    ...login,
    ...(proxy && { proxy: proxy.settings }),
    viewport: { width: 1280, height: 900 },
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  })
  context.on('close', () => proxy?.close())
  return { context, proxy }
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
