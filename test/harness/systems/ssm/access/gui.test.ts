// GUI logins: every session is ended, and a refused password is not retried indefinitely.
import { afterAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { SsmGui } from '../../../../../harness/systems/ssm/access/gui.ts'
import { memoryTarget } from '../../../../memory-cluster.ts'
import { pinned, serve, type TestServer } from '../../../probes/misbehaving-server.ts'
import { untilEnd } from '../../../../until-end.ts'
import { readNetworkPage } from '../../../../../harness/systems/ssm/access/pages/network.ts'

process.env.HAYWIRE_TEST_PASSWORD = 'right'

const workspace = `<h1>Smart Software Manager On-Prem</h1><ul><li>Access Management<li>Support Center<li>Accounts</ul>
  <form method=post action=/logout><button>Sign out</button></form>`
const logIn = (more = ''): string =>
  `${more}<form method=post action=/login><label>User ID <input name=user></label>
  <label>Password <input type=password name=password></label><button>Log In</button></form>`

/** A product that knows one password, and counts its sessions. */
async function product(password: string, refusal = ''): Promise<TestServer & { sessions: Set<string> }> {
  const sessions = new Set<string>()
  let begun = 0
  const server = await serve((request, response) => {
    const own = /s=(\d+)/.exec(request.headers.cookie ?? '')?.[1] ?? ''
    const answer = (html: string, headers = {}): void =>
      void response.writeHead(200, { 'content-type': 'text/html', ...headers }).end(html)
    if (request.url === '/logout') {
      sessions.delete(own)
      answer(logIn())
    } else if (request.url === '/login')
      request.once('data', (form: Buffer) => {
        if (new URLSearchParams(String(form)).get('password') !== password) return answer(logIn(refusal))
        begun += 1
        sessions.add(String(begun))
        answer(workspace, { 'set-cookie': `s=${begun}; Path=/` })
      })
    else answer(sessions.has(own) ? workspace : logIn())
  })
  return Object.assign(server, { sessions })
}

describe.skipIf(findBrowser() === undefined)('the pages', () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  const guiAt = ({ port }: TestServer, shared = browser, timeoutFactor = 10): SsmGui =>
    new SsmGui(
      {
        ...memoryTarget,
        trustedCertificates: pinned,
        gui: { url: `https://127.0.0.1:${port}`, username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD' },
      },
      shared,
      timeoutFactor,
    )

  test('every session is logged out', async () => {
    await using server = await product('right')
    const gui = guiAt(server)
    await gui.workspace(untilEnd())
    await gui.logInAnew(untilEnd())
    expect(server.sessions.size).toBe(1)
    await gui.close()
    expect(server.sessions.size).toBe(0)
  })

  test('sessions are logged out even if only the browser is closed', async () => {
    await using server = await product('right')
    const own = new KeptBrowser()
    await guiAt(server, own).workspace(untilEnd())
    expect(server.sessions.size).toBe(1)
    await own.close()
    expect(server.sessions.size).toBe(0)
  })

  test('the timeout factor also applies to the loading of a page', async () => {
    await using server = await serve(() => undefined)
    await expect(guiAt(server, browser, 0.01).workspace(untilEnd())).rejects.toMatchObject({
      message: 'timeout',
      cause: { message: expect.stringMatching(/Timeout \d\d?(?:\.\d+)?ms exceeded/) },
    })
  })

  test.each([
    ['has other words', 200, '<p>ens192 is up', 'Unreadable'],
    ['shows an error', 200, '<p role=alert>The database is unavailable', 'NoPage'],
    ['fails', 500, '<p>Internal Server Error', 'NoPage'],
  ])('a window that %s', async (_, status, html, name) => {
    await using server = await serve(({ url }, response) => {
      const isWindow = url === '/network'
      response.writeHead(isWindow ? status : 200, { 'content-type': 'text/html' })
      response.end(isWindow ? html : `${workspace}<a href=/network>Network</a>`)
    })
    const gui = guiAt(server, browser, 2)
    await expect(gui.read(['Network'], readNetworkPage, untilEnd())).rejects.toMatchObject({ name })
    await gui.close()
  })

  test.each([
    ['with a word', 1, '<p role=alert>Wrong password</p>'],
    ['without a word', 2, ''],
  ])('a password that is refused %s is sent %i times at most', async (_, times, refusal) => {
    await using server = await product('another', refusal)
    // A repeated password prompt is detected only after the page timeout.
    const gui = guiAt(server, browser, refusal === '' ? 1 : 10)
    for (let tries = 0; tries < times; tries += 1) await expect(gui.workspace(untilEnd())).rejects.toThrow()
    await expect(gui.workspace(untilEnd())).rejects.toThrow(/the product refuses the login of admin/)
    expect(server.forms).toHaveLength(times)
    await gui.close()
  })
})
