// A page that does not load is blamed on the product, unless the browser itself failed.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page } from 'playwright-core'
import { expect, test, vi } from 'vitest'
import { AccessError } from '../../../../harness/access.ts'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { loadOnce, NoPage, shownAt, Tab } from '../../../../harness/access/browser/tab.ts'

const route = { url: 'http://127.0.0.1/' }

const signal = new AbortController().signal

/** A browser whose page is there, until it is killed. */
function browser(): { kept: KeptBrowser; kill(): void; drop(): void } {
  let alive = true
  const listeners = new Map<string, (request: object) => void>()
  const page = { isClosed: () => !alive, setExtraHTTPHeaders: async () => undefined }
  const context = {
    addInitScript: async () => undefined,
    on: (event: string, listener: (request: object) => void) => listeners.set(event, listener),
    addCookies: async () => undefined,
    newCDPSession: async () => ({ send: async () => undefined }),
    newPage: async () => page,
    close: async () => undefined,
    browser: () => ({ isConnected: () => alive }),
  }
  return {
    kept: { launched: async () => ({ newContext: async () => context }) } as unknown as KeptBrowser,
    drop: () => listeners.get('requestfailed')?.({ failure: () => ({ errorText: 'net::ERR_NETWORK_CHANGED' }) }),
    kill: () => {
      alive = false
    },
  }
}

test('the error names the page, unless the browser died', async () => {
  await expect(shownAt('https://10.1.0.12', Promise.reject(new NoPage('refused')))).rejects.toThrow(
    /^https:\/\/10\.1\.0\.12: refused$/,
  )
  const died = new AccessError('broken', 'the browser died')
  await expect(shownAt('https://10.1.0.12', Promise.reject(died))).rejects.toBe(died)
})

test("a page that is refused is the product's", async () => {
  const tab = new Tab(browser().kept, route)
  await expect(
    tab.attempt(async () => {
      await tab.page()
      throw new Error('page.goto: net::ERR_CONNECTION_REFUSED at https://10.1.0.12')
    }, signal),
  ).rejects.toMatchObject({ name: 'NoPage', message: 'refused' })
})

test('a page that goes with its browser says nothing of the product', async () => {
  const { kept, kill } = browser()
  const tab = new Tab(kept, route)
  await expect(
    tab.attempt(async () => {
      await tab.page()
      kill()
      throw new Error('page.goto: Target page, context or browser has been closed')
    }, signal),
  ).rejects.toMatchObject({ name: 'AccessError', kind: 'broken' })
})

test('nor does one whose renderer crashed', async () => {
  const tab = new Tab(browser().kept, route)
  await expect(
    tab.attempt(async () => {
      await tab.page()
      throw new Error('page.goto: Page crashed')
    }, signal),
  ).rejects.toMatchObject({ name: 'AccessError', kind: 'broken' })
})

test('nor does a browser that cannot even open a page', async () => {
  const tab = new Tab(
    {
      launched: async () => {
        throw new Error('browserType.launch: Target page, context or browser has been closed')
      },
    } as unknown as KeptBrowser,
    route,
  )
  await expect(tab.attempt(() => tab.page(), signal)).rejects.toMatchObject({ name: 'AccessError', kind: 'broken' })
})

test('nor does one that drops what is under way, because the host got or lost an interface', async () => {
  const tab = new Tab(browser().kept, route)
  await expect(
    tab.attempt(async () => {
      await tab.page()
      throw new Error('net::ERR_NETWORK_CHANGED')
    }, signal),
  ).rejects.toMatchObject({ name: 'AccessError', kind: 'host-changed' })
})

test('a page that stays empty after a dropped request is unknown, but a refusal or a later timeout is not', async () => {
  const { kept, drop } = browser()
  const tab = new Tab(kept, route)
  const ending = (error: Error, meanwhile = () => {}): Promise<unknown> =>
    tab
      .attempt(async () => {
        await tab.page()
        meanwhile()
        throw error
      }, signal)
      .catch(({ kind, name }) => kind ?? name)
  expect(await ending(new Error('not within 4s'), drop)).toBe('host-changed')
  expect(await ending(new NoPage('http 503'), drop)).toBe('NoPage')
  expect(await ending(new Error('not within 4s'))).toBe('NoPage')
})

test('a dropped load ends only when the error page is shown, which would interrupt the next', async () => {
  const shown = Promise.withResolvers<void>()
  const waitForURL = vi.fn(() => shown.promise)
  const page = { goto: () => Promise.reject(new Error('net::ERR_NETWORK_CHANGED')), waitForURL } as unknown as Page
  const ended = vi.fn()
  const loading = loadOnce(page, 'https://10.0.0.1/', { timeout: 4000, signal }).catch(ended)
  await expect.poll(() => waitForURL).toHaveBeenCalled()
  expect(ended).not.toHaveBeenCalled()
  shown.resolve()
  await loading
  expect(ended).toHaveBeenCalled()
})

test.skipIf(findBrowser() === undefined)(
  'a page is kept from refreshing itself, which could replace the next page',
  async () => {
    const asked: string[] = []
    const server = createServer(({ url = '' }, response) => {
      asked.push(url)
      if (url === '/picture')
        setTimeout(
          () =>
            response
              .setHeader('content-type', 'image/svg+xml')
              .end('<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>'),
          300,
        )
      else
        response
          .setHeader('content-type', 'text/html')
          .end('<meta http-equiv="refresh" content="1"><img src="/picture">')
    }).listen(0, '127.0.0.1')
    const kept = new KeptBrowser()
    const tab = new Tab(kept, route)
    try {
      await once(server, 'listening')
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
      const page = await tab.page()
      await tab.goTo(page, `${url}/kept`, signal)
      // A second page, opened later, that is allowed to refresh.
      await (await (await kept.launched()).newPage()).goto(`${url}/free`)
      await expect.poll(() => asked.filter(path => path === '/free').length, { timeout: 30_000 }).toBeGreaterThan(2)
      expect(asked.filter(path => path === '/kept')).toHaveLength(1)
      expect(
        await page.locator('img').evaluate(picture => (picture as HTMLImageElement).naturalWidth),
        'its picture came nevertheless',
      ).toBe(7)
    } finally {
      await kept.close()
      server.close()
    }
  },
  60_000,
)
