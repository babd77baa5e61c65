// Pages share one login and end it, are always fresh, and never do more than their steps say.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import type { Output } from '../../../../harness/source-result.ts'
import type { Source, SourceTarget } from '../../../../harness/sources/keys.ts'
import { withLogin } from '../../../../harness/sources/page/logins.ts'
import { readPage } from '../../../../harness/sources/page/sessions.ts'
import { untilEnd } from '../../../until-end.ts'

const loginSteps = [{ fill: 'User', with: 'admin', enter: true }]

test.each<[Source, boolean]>([
  [{ page: '/links' }, true],
  [{ page: 'https://192.0.2.10/links' }, true],
  [{ page: 'https://192.0.2.1/links' }, true],
  [{ page: 'http://192.0.2.1/links' }, false],
  [{ page: 'https://192.0.2.1:3000/' }, false],
  [{ page: 'https://192.0.2.99/' }, false],
  [{ page: 'https://192.0.2.10/', expect: ['Sign in'] }, false],
])("whether %j gets the login of the nodes' GUI", (source, inherits) => {
  const target = {
    nodes: [{ name: 'fw-1', addresses: { public: '192.0.2.1' } }],
    doors: { web: { url: 'https://192.0.2.10/' } },
    checks: { ha: { page: 'https://NODE/ha', loginSteps } },
  } as unknown as SourceTarget
  expect(withLogin(source, target, 'https://192.0.2.10').loginSteps).toBe(inherits ? loginSteps : undefined)
})

test('a session that stays open is named once', async () => {
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const browser = new KeptBrowser()
  for (const gui of ['fw-1', 'fw-2', 'fw-2']) await browser.noteLogout(gui, Promise.resolve(gui === 'fw-1'))
  expect(write.mock.calls).toEqual([
    [
      'warning: Haywire could not log out of fw-2, so its session may still be open (it has no single logout control)\n',
    ],
  ])
})

describe.skipIf(!findBrowser())('with a browser', () => {
  const browser = new KeptBrowser()
  let body = ''
  /** the requests that change something */
  let changes: string[] = []
  const server = createServer(({ url = '', method, headers, socket }, response) => {
    response.setHeader('content-type', 'text/html').setHeader('cache-control', 'max-age=600')
    if (method === 'POST' || url === '/logout' || (url === '/gui/reboot' && headers.cookie)) changes.push(url)
    if (url === '/crash') return void socket.destroy()
    if (url === '/error') return void response.writeHead(500).end('Sorry')
    if (url === '/denied') return void response.writeHead(403).end()
    if (url === '/standby')
      return void response.writeHead(302, { location: `http://localhost:${socket.localPort}/` }).end()
    if (url === '/login') return void response.writeHead(303, { location: headers.referer, 'set-cookie': 'in=1' }).end()
    if (!url.startsWith('/gui/')) return void response.end(body)
    if (!headers.cookie) return void response.end('<form method=post action=/login>User <input></form>')
    if (url === '/gui/reboot') return void response.writeHead(303, { location: '/gui/done' }).end()
    response.end(`<p>${url}${body}<p><a href=/logout>Log out</a>`)
  })
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
  beforeEach(() => void (changes = []))
  afterAll(async () => {
    await browser.close()
    server.close()
  })

  function read(
    path: string,
    source: Source,
    more: { isAction?: boolean; browser?: KeptBrowser } = {},
  ): Promise<Output> {
    const page = `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`
    const nodes = ['127.0.0.1', 'localhost'].map(name => ({ name, addresses: { public: name } }))
    const target = { nodes } as unknown as SourceTarget
    const reading = { key: `checks.${path}`, target, browser, pods: undefined, signal: untilEnd(), limitS: 20 }
    return readPage({ ...source, page }, { node: target.nodes[0] }, { ...reading, ...more })
  }

  test('`waitFor` waits while its text is negated', async () => {
    const becomeReady = "setTimeout(() => (state.innerText = 'ready'), 1500)"
    body = `<p id=state>not ready</p><button onclick="${becomeReady}">Start</button>
      <button onclick="this.innerText = 'It was ' + state.innerText">Go</button>`
    const { text } = await read('/', { steps: [{ click: 'Start' }, { waitFor: 'ready' }, { click: 'Go' }] })
    expect(text).toContain('It was ready')
  })

  test('a page never comes from the cache', async () => {
    body = 'Normal'
    const session = { loginSteps, expect: ['Normal'] }
    await read('/mode', session)
    await read('/', session)
    body = 'Broken'
    expect((await read('/mode', session)).text).toBe('Broken')
  })

  const post = (path: string): string => `fetch('${path}', { method: 'POST' })`
  const doing = (script: string): string => `<button onclick="${script}">Go</button>`
  test.each([
    ['<form method=post action=/error><button>Go</button></form>', {}, '/error answered 500', undefined, ['/error']],
    [doing(post('/denied')), {}, '/denied answered 403', true, ['/denied']],
    [doing(`alert('Sync failed')`), {}, 'the page reported "Sync failed"; add `confirm` if that is expected', true, []],
    [doing(post('/crash')), {}, '/crash gave no answer', true, ['/crash']],
    [
      doing(`confirm('Sure?') && confirm('Erase. Sure?') && ${post('/erase')}`),
      { confirm: 'Sure' },
      'the page asked a second question, "Erase. Sure?", which was declined',
      true,
      [],
    ],
  ])('the steps stop after %s', async (html, keys, why, isUnknown, sent) => {
    body = html
    const steps = [{ click: 'Go', ...keys }, { click: 'Go' }]
    const { failure, unanswered, isUntouched } = await read('/', { steps }, { isAction: true })
    expect([failure, unanswered, changes]).toEqual([`failed (${why})`, isUnknown, sent])
    expect(isUntouched).toBeUndefined()
  })

  test.each([
    ['/', 'the page cut "Name" to 3 characters'],
    ['/standby', 'it redirects to localhost, which may be another node'],
  ])('an action on %s changes nothing, because %s', async (path, why) => {
    body = '<form method=post>Name <input maxlength=3></form>'
    const output = await read(path, { steps: [{ fill: 'Name', with: 'demo', enter: true }] }, { isAction: true })
    expect([output.failure, output.isUntouched, changes]).toEqual([`failed (${why})`, true, []])
  })

  test('pages share one login, which is typed into no other form, repeats no action, and ends', async () => {
    body = '<form method=post action=/add-user>User <input></form>'
    const own = new KeptBrowser()
    const [, ha, links] = await Promise.all(
      ['reboot', 'ha', 'links'].map(name =>
        read(`/gui/${name}`, { loginSteps }, { browser: own, isAction: name === 'reboot' }),
      ),
    )
    const pictures = [await ha?.picture?.(), await links?.picture?.()]
    await own.close()
    expect([ha?.text, changes]).toEqual(['/gui/ha\nUser\nLog out', ['/login', '/gui/reboot', '/logout']])
    expect(new Set(pictures.flatMap(picture => picture?.join() ?? [])).size).toBe(2)
  })

  test('a login in session storage outlives its tab, ignores http_proxy, and ends by logoutSteps', async () => {
    const form = `<form onsubmit="sessionStorage.token = 1; navigator.sendBeacon('/token')">User <input></form>`
    body = `<script>document.write(sessionStorage.token ? '<a href=/logout>Leave</a>' : \`${form}\`)</script>`
    const proxy = createServer((_, response) => response.writeHead(503).end())
    await using _proxy = proxy
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    vi.stubEnv('http_proxy', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`).stubEnv(
      'no_proxy',
      '<-loopback>',
    )
    const own = new KeptBrowser()
    await own.launched().finally(vi.unstubAllEnvs)
    const source = { loginSteps, logoutSteps: [{ click: 'Leave' }] }
    for (const isAction of [false, true]) await read('/', source, { browser: own, isAction })
    await own.close()
    expect(changes).toEqual(['/token', '/logout'])
  })
})
