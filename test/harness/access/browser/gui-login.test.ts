// No GUI gets a wrong password often enough to lock the account, and none takes a failover for a wrong password.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { afterAll, afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { AccessError } from '../../../../harness/access.ts'
import { KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { PeerPages } from '../../../../harness/systems/expressway/access/pages.ts'
import { PageSession } from '../../../../harness/sources/page/read-page.ts'
import { SsmGui } from '../../../../harness/systems/ssm/access/gui.ts'
import { ZstackGui } from '../../../../harness/systems/zstack/access/gui.ts'
import { noBrowser } from '../../../no-browser.ts'
import { untilEnd } from '../../../until-end.ts'
import { pinned, serve } from '../../probes/misbehaving-server.ts'

process.env.HAYWIRE_TEST_PASSWORD = 'secret'
const account = { username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD' }

const form = `<form method=post><label>Username <input name=u></label>
  <label>Password <input type=password name=p></label><button>Login</button></form>`
/** Each product recognizes its own menus in it. */
const inside =
  ['Access Management', 'Support Center', 'Accounts', 'Hosts', 'System', 'Status', 'Overview']
    .map(entry => `<p><a href=/inside>${entry}</a></p>`)
    .join('') + '<p>all is well</p>'

/** What the page and ZStack's API answer to a login. Neither keeps a session, so each visit logs in. */
const states = {
  healthy: { status: 200, api: 200 },
  rejecting: { status: 200, alert: 'Wrong password', api: 400 },
  'failing over': { status: 503, alert: 'Unavailable', api: 503 },
  full: { status: 200, alert: 'Too many sessions', api: 200 },
  dying: { api: 503 },
}

const browser = new KeptBrowser()
afterAll(() => browser.close())

/** Each returns a function that visits the GUI, and rejects unless it gets in. */
const visitors = {
  ssm(url: string) {
    const gui = new SsmGui({ trustedCertificates: pinned, gui: { url, ...account } }, browser, 2)
    return () => gui.workspace(untilEnd())
  },
  zstack(ui: string, api: string) {
    const gui = new ZstackGui({ trustedCertificates: pinned, managementVm: { ui, api, ...account } }, browser)
    return () => gui.visit(async () => undefined, untilEnd())
  },
  expressway(url: string) {
    const nodes = [{ name: 'expc01', addresses: { public: '127.0.0.1' } }]
    const pages = new PeerPages(
      { nodes, trustedCertificates: pinned, web: { port: new URL(url).port, ...account } },
      'expc01',
      browser,
      10,
    )
    return async () => {
      await pages.leavePage()
      await pages.overview(untilEnd())
    }
  },
  generic(url: string) {
    const loginSteps = [{ fill: 'Password', with: { secret: account.password } }, { click: 'Login' }]
    const session = new PageSession({ loginSteps }, browser, { url, folder: '.', trust: { pinned } })
    return async () => expect((await session.read({}, untilEnd())).text).toContain('all is well')
  },
}

/** Visits once in each state. Tells whether it got in, failed after sending the password, or withheld it. */
async function visits(system: keyof typeof visitors, sequence: (keyof typeof states)[]): Promise<string[]> {
  let state = states.healthy
  let sent = false
  await using web = await serve(({ method, url, socket }, response) => {
    response.setHeader('content-type', 'text/html')
    if (method !== 'POST') return response.end(url === '/inside' ? inside : form)
    sent = true
    if (state === states.dying) return socket.destroy()
    response.writeHead(state.status).end(state.alert ? `<p role=alert>${state.alert}</p>${form}` : inside)
  })
  const api = createServer((_, response) => {
    sent = true
    const body = { 200: { inventory: { uuid: '1' } }, 400: { error: { code: 'ID.1000' } } }[state.api]
    response.writeHead(state.api).end(JSON.stringify(body))
  })
  await once(api.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void api.close())
  const visit = visitors[system](`https://127.0.0.1:${web.port}/`, `http://127.0.0.1:${api.address().port}`)
  const results = []
  for (const name of sequence) {
    state = states[name]
    sent = false
    results.push(
      await visit().then(
        () => 'in',
        (error: unknown) => {
          // A failure of the browser or of this host must not count as a password that was withheld.
          if (error instanceof AccessError) throw error
          return sent ? 'failed' : 'withheld'
        },
      ),
    )
  }
  return results
}

describe.skipIf(noBrowser)('a GUI login', { timeout: 120_000 }, () => {
  // A test's servers end with it, so a later logout could only wait for its timeout.
  afterEach(async () => {
    browser.farewells.clear()
    const [, ...opened] = (await browser.launched()).contexts()
    for (const context of opened) await context.close()
  })

  test.each(Object.keys(visitors))('%s does not send a rejected password again', async system => {
    expect(await visits(system, ['rejecting', 'rejecting'])).toEqual(['failed', 'withheld'])
  })

  test('zstack does not use a connection that the server should have closed', async () => {
    await using web = await serve(({ method, headers }, response) => {
      response.setHeader('content-type', 'text/html')
      if (method !== 'POST') return response.end(headers.cookie ? inside : form)
      response.writeHead(200, { 'set-cookie': 'session=1', connection: 'keep-alive' }).end(inside)
    })
    await using api = createServer((_, response) => response.end('{"inventory":{"uuid":"1"}}'))
    await once(api.listen(0, '127.0.0.1'), 'listening')
    const urls = { ui: `https://127.0.0.1:${web.port}/`, api: `http://127.0.0.1:${api.address().port}` }
    const signal = untilEnd()
    const shown = await new ZstackGui(
      { trustedCertificates: pinned, managementVm: { ...urls, ...account } },
      browser,
    ).visit(async reader => {
      await reader.press('Status', signal)
      return reader.until('the page', seen => seen.phrases.map(({ text }) => text), signal)
    }, signal)
    expect(shown).toContain('all is well')
  })

  test.each([
    ['ssm', ['failing over', 'dying', 'healthy'], ['failed', 'failed', 'in']],
    ['ssm', ['healthy', 'rejecting', 'healthy'], ['in', 'failed', 'withheld']],
    ['zstack', ['failing over', 'failing over', 'healthy'], ['failed', 'failed', 'in']],
    ['zstack', ['full', 'healthy', 'full', 'full', 'healthy'], ['failed', 'in', 'failed', 'failed', 'withheld']],
    ['expressway', ['full', 'full', 'dying', 'healthy'], ['failed', 'failed', 'failed', 'in']],
    ['expressway', ['healthy', 'failing over', 'rejecting', 'healthy'], ['in', 'failed', 'failed', 'in']],
    ['generic', ['healthy', 'failing over', 'healthy'], ['in', 'failed', 'in']],
  ])('%s, while the product is %j', async (system, sequence, results) => {
    expect(await visits(system, sequence)).toEqual(results)
  })
})
