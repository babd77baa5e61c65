import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { PageReader } from '../../../../harness/access/browser/page-reader.ts'
import { Tab } from '../../../../harness/access/browser/tab.ts'

const { signal } = new AbortController()
const hand = 'style="cursor: pointer"'
const menus = {
  'an anchor with a hand cursor': `<div>Go to <a id="it" ${hand}>Status</a> now</div>`,
  'an anchor with the default cursor': '<div>Go to <a id="it">Status</a> now</div>',
  'an anchor with an icon': `<div>Go to <a id="it" ${hand}><i></i> Status</a> now</div>`,
  'an anchor around a span': '<div>Go to <a id="it"><span>Status</span></a> now</div>',
  'the only entry of a menu': `<div><div id="it" ${hand}>Status</div></div>`,
  'a button, not the placeholder with its text': '<div><a>Status</a></div> <button id="it">Status</button>',
}

describe.skipIf(findBrowser() === undefined)('a tab presses', { timeout: 180_000 }, () => {
  const browser = new KeptBrowser()
  const tab = new Tab(browser, { url: 'http://127.0.0.1/' })
  const server = createServer(({ url = '' }, response) => {
    const script = '<script>it.addEventListener("click", () => (document.title = "pressed"))</script>'
    response.writeHead(200, { 'content-type': 'text/html' }).end(decodeURIComponent(url.slice(1)) + script)
  })
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
  afterAll(async () => {
    await browser.close()
    server.close()
  }, 60_000)

  test.each(Object.entries(menus))('%s', async (_, markup) => {
    const page = await tab.page()
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${encodeURIComponent(markup)}`)
    await new PageReader(page, { within: '20s' }).press('Status', signal)
    expect(await page.title()).toBe('pressed')
  })
})
