// A password goes only to a server that a CA has certified or whose fingerprint the target has, wherever a page leads.
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { createServer as createPlainServer, type RequestListener, type Server } from 'node:http'
import { createServer, type Server as SecureServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import type { Access } from '../../../../harness/access.ts'
import { KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { Tab } from '../../../../harness/access/browser/tab.ts'
import { selfSigned } from '../../../../harness/access/http/self-signed.ts'
import { namedCheck } from '../../../../harness/sources/keys.ts'
import { withSources } from '../../../../harness/sources/with-sources.ts'
import { openConnection } from '../../../../harness/systems/expressway/access/sip/connection.ts'
import { noBrowser } from '../../../no-browser.ts'
import { trioWith } from '../../systems/generic/trio.ts'

const password = 'tulip-in-the-rain'
const [own, other] = [selfSigned('gui.example'), selfSigned('someone-else.example')]
const fingerprintOf = (pem: string): string => new X509Certificate(pem).fingerprint256
const { signal } = new AbortController()
const browser = new KeptBrowser()
const servers: Server[] = []
afterAll(async () => {
  await browser.close()
  for (const server of servers) server.close().closeAllConnections()
})

const form = '<form method=post><label>Password <input name=p type=password></label><button>Log in</button></form>'

interface Site {
  url: string
  server: Server
  /** the requests that had the password */
  passwords: () => number
}

/** Without a certificate, it serves plain HTTP. It accepts any login, unless `answer` replies first. */
async function site(pem: string | undefined, answer?: RequestListener): Promise<Site> {
  const received: string[] = []
  const reply = async (...[request, response]: Parameters<RequestListener>): Promise<unknown> => {
    const { authorization = '', cookie } = request.headers
    received.push(`${request.url} ${await text(request)} ${atob(authorization.slice(6))}`)
    response.setHeader('content-type', 'text/html')
    if (answer && !cookie) return answer(request, response)
    if (request.method === 'POST') response.setHeader('set-cookie', 'session=1')
    const isIn = request.method === 'POST' || authorization || cookie
    return response.end(isIn ? '<p>All is well</p><a href="/out">Log out</a>' : form)
  }
  const listener: RequestListener = (request, response) => void reply(request, response)
  const server = pem ? createServer({ key: pem, cert: pem }, listener) : createPlainServer(listener)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  servers.push(server)
  const url = `${pem ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}/`
  return { url, server, passwords: () => received.filter(one => one.includes(password)).length }
}

const logins = {
  url: { login: { user: 'admin', password: 'env:PASSWORD' } },
  page: { loginSteps: [{ fill: 'Password', with: 'env:PASSWORD' }, { click: 'Log in' }] },
}

/** `pinned` are certificates. Gives `yes`, or the problem. */
async function read(kind: 'url' | 'page', url: string, pinned: string[], keys = {}): Promise<string> {
  vi.stubEnv('PASSWORD', password)
  vi.stubEnv('OWN_CA', own)
  const target = trioWith(
    'endpoints: { web: "tcp://127.0.0.1:1" }',
    `trustedCertificates: ${JSON.stringify(pinned.map(fingerprintOf))}`,
  )
  const source = namedCheck.parse({ [kind]: url, ...logins[kind], expect: 'All is well', ...keys })
  const access = withSources({ target } as unknown as Access, browser)
  const { answer, problem } = await access.readSource(source, { called: 'gui', signal, limitMs: 60_000 })
  return answer ? 'yes' : `${answer === false ? 'no' : 'unknown'}: ${problem}`
}

describe.for(['url', 'page'] as const)('a %s', { timeout: 120_000 }, kind => {
  test.skipIf(kind === 'page' && noBrowser).for([
    ['nothing', [], {}, 'DEPTH_ZERO_SELF_SIGNED_CERT'],
    ['another fingerprint', [other], {}, 'DEPTH_ZERO_SELF_SIGNED_CERT'],
    ['its CA, but not its name', [], { ca: 'env:OWN_CA' }, 'ERR_TLS_CERT_ALTNAME_INVALID'],
  ] as const)('sends no password if the target has %s', async ([, pinned, keys, code]) => {
    const { url, passwords } = await site(own)
    const said = await read(kind, url, [...pinned], keys)
    expect(said).toMatch(/^unknown: /)
    expect(said).toContain(
      `(certificate ${code}; if ${new URL(url).host} is the right server, add ${fingerprintOf(own)} to \`trustedCertificates\`)`,
    )
    expect(passwords()).toBe(0)
  })

  test.skipIf(kind === 'page' && noBrowser).for([
    ['its fingerprint', [other, own], {}],
    ['its CA and its name', [], { ca: 'env:OWN_CA', serverName: 'gui.example' }],
  ] as const)('logs in if the target has %s', async ([, pinned, keys]) => {
    const { url, passwords } = await site(own)
    expect(await read(kind, url, [...pinned], keys)).toBe('yes')
    expect(passwords()).toBe(1)
  })
})

describe.skipIf(noBrowser)('a trusted page', { timeout: 120_000 }, () => {
  test.for([
    ['an unknown certificate', other, [own], 'unknown: did not load (certificate DEPTH_ZERO_SELF_SIGNED_CERT;'],
    ['plain HTTP', undefined, [own], 'unknown: did not load (it leads from HTTPS to plain HTTP at 127.0.0.1)'],
    ['a pinned certificate', other, [own, other], 'yes'],
  ] as const)('redirects its login to a server with %s', async ([, pem, pinned, outcome]) => {
    const elsewhere = await site(pem)
    const { url } = await site(own, ({ method }, response) =>
      method === 'POST' ? response.writeHead(307, { location: elsewhere.url }).end() : response.end(form),
    )
    expect(await read('page', url, [...pinned])).toContain(outcome)
    expect(elsewhere.passwords()).toBe(outcome === 'yes' ? 1 : 0)
  })

  test('reaches only verified servers with its scripts, also if another one takes its own address', async () => {
    const [known, stranger, plain] = await Promise.all([site(own), site(other), site(undefined)])
    const tab = new Tab(browser, { url: known.url, pinned: [fingerprintOf(own)] })
    onTestFinished(() => tab.close())
    const page = await tab.page()
    await tab.goTo(page, known.url, signal, 60_000)
    const sites = [known, stranger, plain]
    const sendToAll = async (): Promise<number[]> => {
      const urls = sites.map(({ url }) => url + password)
      await page.evaluate(all => Promise.allSettled(all.map(url => fetch(url, { mode: 'no-cors' }))), urls)
      return sites.map(({ passwords }) => passwords())
    }
    expect(await sendToAll()).toEqual([1, 0, 0])
    const server = known.server as SecureServer
    server.setSecureContext({ key: other, cert: other })
    server.closeAllConnections()
    expect(await sendToAll()).toEqual([1, 0, 0])
  })

  test.for([
    [own, 'loaded'],
    [other, 'AccessError: certificate DEPTH_ZERO_SELF_SIGNED_CERT'],
  ])('may be one whose fingerprint comes over another connection: %#', async ([vouched = '', outcome]) => {
    const { url } = await site(own)
    const tab = new Tab(browser, { url, vouch: async () => fingerprintOf(vouched) })
    onTestFinished(() => tab.close())
    const loading = tab.attempt(async () => tab.goTo(await tab.page(), url, signal, 60_000), signal)
    expect(await loading.then(() => 'loaded', String)).toContain(outcome)
  })
})

test.skipIf(noBrowser)('HTTPS is verified if a plain page leads to it', { timeout: 120_000 }, async () => {
  const secure = await site(own)
  const { url } = await site(undefined, (_, response) => response.writeHead(302, { location: secure.url }).end())
  expect(await read('page', url, [])).toContain('certificate DEPTH_ZERO_SELF_SIGNED_CERT')
  expect(secure.passwords()).toBe(0)
  expect(await read('page', url, [own])).toBe('yes')
})

test('a SIP endpoint does not connect to a peer with an unknown certificate', async () => {
  const peer = { host: '127.0.0.1', port: Number(new URL((await site(other)).url).port), transport: 'tls' } as const
  const receiver = { received: () => undefined, lost: () => undefined }
  await expect(openConnection({ ...peer, trust: { pinned: [fingerprintOf(own)] } }, receiver, signal)).rejects.toThrow(
    'certificate DEPTH_ZERO_SELF_SIGNED_CERT',
  )
})
