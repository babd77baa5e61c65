// A peer allows few sessions per administrator and keeps them for half an hour, so Haywire logs out of each one, even
// if its page was abandoned.
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { createServer } from 'node:https'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { verifyingContext } from '../../../../../harness/access/browser/fresh-page.ts'
import { PeerPages } from '../../../../../harness/systems/expressway/access/pages.ts'
import { certificate, key, pinned } from '../../../probes/misbehaving-server.ts'
import { noBrowser } from '../../../../no-browser.ts'

/** multiplies the page timeouts, because these tests are about sessions and not speed */
const slowHost = 10

const sessions = new Set()
let begun = 0
/** the peer delays a login until then */
let answer = Promise.resolve()
/** called when the overview is asked for, which then never comes */
let withheld: (() => void) | undefined
/** the peer closes the connection instead of answering such a request */
let cut: ((request: IncomingMessage) => boolean) | undefined

const form =
  '<form method=post><label>Username<input name=u></label><label>Password<input type=password name=p></label><button>Login</button></form>'
const menus =
  '<a href="/">System</a> <a href="/overview">Status</a> <a href="/overview">Overview</a> <a href="/logout">Log out</a> <p>all is well</p>'

const peer = createServer({ key, cert: certificate }, (request, response) => {
  response.setHeader('content-type', 'text/html')
  const own = /id=(\d+)/.exec(request.headers.cookie ?? '')?.[1]
  if (cut?.(request)) request.socket.destroy()
  else if (request.method === 'POST') {
    const id = String((begun += 1))
    sessions.add(id)
    void answer.then(() => response.setHeader('set-cookie', `id=${id}; Path=/`).end(menus))
  } else if (request.url === '/logout') {
    sessions.delete(own)
    response.end(form)
  } else if (request.url === '/overview' && withheld) withheld()
  else response.end(sessions.has(own) ? menus : form)
})

const browser = new KeptBrowser()
const signal = new AbortController().signal
let pages: PeerPages
let target: never
beforeAll(async () => {
  await once(peer.listen(0, '127.0.0.1'), 'listening')
  const { port } = peer.address() as { port: number }
  process.env.TEST_PASSWORD = 'secret'
  const web = { username: 'admin', password: 'env:TEST_PASSWORD', port }
  const nodes = [{ name: 'expc01', addresses: { public: '127.0.0.1' } }]
  target = { twin: false, nodes, web, trustedCertificates: pinned } as never
  pages = new PeerPages(target, 'expc01', browser, slowHost)
})
afterAll(async () => {
  await browser.close()
  peer.close()
  peer.closeAllConnections()
})

test.skipIf(noBrowser)('logs out of a session whose last page never loaded', { timeout: 120_000 }, async () => {
  expect(await pages.overview(signal)).toContain('all is well')
  expect(sessions.size).toBe(1)
  const impatient = new AbortController()
  withheld = () => impatient.abort(new Error('given up'))
  await expect(pages.overview(impatient.signal)).rejects.toThrow('given up')
  withheld = undefined
  await pages.close()
  expect(sessions.size).toBe(0)
})

test.skipIf(noBrowser)(
  'a login that finishes after its page was abandoned is reused, and logged out',
  { timeout: 120_000 },
  async () => {
    const { promise, resolve } = Promise.withResolvers<void>()
    answer = promise
    const before = begun
    const impatient = new AbortController()
    const seen = pages.overview(impatient.signal)
    while (begun === before) await new Promise(setImmediate)
    impatient.abort(new Error('given up'))
    await expect(seen).rejects.toThrow('given up')
    resolve()
    expect(await pages.overview(signal)).toContain('all is well')
    expect(begun).toBe(before + 1)
    await pages.close()
    expect(sessions.size).toBe(0)
  },
)

test.skipIf(noBrowser).for([
  ['the login', ({ method }: IncomingMessage) => method === 'POST'],
  ['the page', ({ url }: IncomingMessage) => url === '/overview'],
] as const)('starts over as soon as %s fails to load', { timeout: 120_000 }, async ([, fails]) => {
  cut = fails
  await expect(pages.overview(signal)).rejects.toThrow(/^https:\S+ did not load: net::ERR_/)
  cut = undefined
  expect(await pages.overview(signal)).toContain('all is well')
  await pages.close()
  expect(sessions.size).toBe(0)
})

test.skipIf(noBrowser)('loads the start page even if an interface of this host appears meanwhile', async () => {
  const launched = await browser.launched()
  const { context } = await verifyingContext(launched, { url: 'https://127.0.0.1', pinned })
  const page = await context.newPage()
  onTestFinished(() => void vi.restoreAllMocks())
  vi.spyOn(launched, 'newContext').mockResolvedValueOnce(context)
  vi.spyOn(context, 'newPage').mockResolvedValueOnce(page)
  vi.spyOn(page, 'waitForURL').mockResolvedValueOnce()
  // Only a real interface makes Chromium drop a request, and that would disturb every other browser on this host.
  vi.spyOn(page, 'goto').mockImplementationOnce(async url => {
    const errorText = 'net::ERR_NETWORK_CHANGED'
    page.emit('requestfailed', {
      url: () => url,
      failure: () => ({ errorText }),
      isNavigationRequest: () => true,
      frame: () => page.mainFrame(),
    })
    throw new Error(`page.goto: ${errorText} at ${url}`)
  })
  expect(await pages.overview(signal)).toContain('all is well')
  await pages.close()
  expect(sessions.size).toBe(0)
})

test.skipIf(noBrowser)('a bookmark loads its page anew until the session ends', { timeout: 120_000 }, async () => {
  const probe = new PeerPages(target, 'expc01', browser, slowHost, { usesBookmarks: true })
  await probe.overview(signal)
  const requests = []
  const note = ({ url, headers }) => url === '/overview' && requests.push(headers.referer ? 'link' : 'bookmark')
  peer.on('request', note)
  onTestFinished(() => void peer.off('request', note))
  expect(await probe.overview(signal)).toContain('all is well')
  expect(requests).toEqual(['bookmark'])

  sessions.clear()
  expect(await probe.overview(signal)).toContain('all is well')
  expect(requests.at(-1)).toBe('link')
  await probe.close()
  expect(sessions.size).toBe(0)
})
