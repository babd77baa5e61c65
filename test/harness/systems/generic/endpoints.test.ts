// What counts as a good answer at each kind of endpoint, and what the user is told to write if there is none.
import { execFileSync } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { $ } from 'zx'
import { closedEndpoints } from '../../../../harness/systems/generic/health.ts'
import { portOf } from '../../probes/listening.ts'
import { servePlain } from '../../probes/misbehaving-server.ts'
import { targetWith } from './endpoint-target.ts'

const whyClosed = async (endpoint: string): Promise<string | undefined> =>
  (await closedEndpoints(targetWith(`a: ${endpoint}`)))[0]?.replace('the endpoint a ', '')

describe('HTTP', () => {
  const site: RequestListener = (request, response) => {
    const [, kind, rest = ''] = /^\/(\w*)\/?(.*)$/.exec(request.url ?? '') ?? []
    if (kind === 'to') response.writeHead(302, { location: rest.includes('://') ? rest : `/${rest}` }).end()
    else if (kind === 'loop') response.writeHead(302, { location: '/loop' }).end()
    else if (kind === 'status') response.writeHead(Number(rest)).end()
    else if (kind === 'long') response.end(`${' '.repeat(300_000)}served by n1`)
    else if (kind === 'truncated')
      response.writeHead(200, { 'content-length': 99 }).write('served by n1', () => response.destroy())
    else if (kind === 'endless') response.write('served by n1')
    else response.end(kind === 'sorry' ? 'Down for maintenance' : 'served by n1')
  }

  test.each([
    ['', 'expect: served by', undefined],
    ['long', 'expect: served by', undefined],
    ['endless', 'expect: served by', undefined],
    ['truncated', 'expect: served by', 'gives no answer: truncated'],
    ['sorry', 'expect: served by', expect.stringMatching(/^answers 200 without the expected text\. .* whole words/)],
    ['', "answeredBy: 'by (\\S+)'", undefined],
    ['sorry', "answeredBy: 'by (\\S+)'", 'answers 200 with text that instancePattern does not match'],
    ['to/page', 'expect: served by', undefined],
    ['to/status/503', '', 'answers 503'],
    ['to/status/503', 'serves: [302]', undefined],
    ['to/http://127.0.0.2:1/', '', undefined],
    [
      'to/https://127.0.0.1:1/a?b',
      '',
      expect.stringMatching(/^answers 302 and only forwards to https:..127.0.0.1:1.a\. Use/),
    ],
    ['to/https://127.0.0.1:1/', 'serves: [302]', undefined],
    ['to/http://127.0.0.2:1/', 'expect: served by', expect.stringMatching(/^answers 302 without the expected text/)],
    ['loop', '', expect.stringMatching(/^answers 302 in a redirect loop.*`acceptStatus: \[302\]`/)],
    ['status/401', '', expect.stringMatching(/^answers 401\. Add or correct `login/)],
  ])('/%s with "%s"', async (path, keys, why) => {
    const port = await portOf(createServer(site))
    expect(await whyClosed(`{ url: "http://127.0.0.1:${port}/${path}", ${keys} }`)).toEqual(why)
  })

  test('method, body, headers, login and server name are sent', async () => {
    vi.stubEnv('PASSWORD', 'sesame')
    vi.stubEnv('TOKEN', 't-1')
    onTestFinished(() => void vi.unstubAllEnvs())
    const seen: unknown[] = []
    const port = await portOf(
      createServer((request, response) => {
        void text(request).then(body => {
          seen.push({ method: request.method, body, ...request.headers })
          response.end()
        })
      }),
    )
    const keys = `method: put, body: "a=ä", headers: { X-Token: env:TOKEN, Accept: text/plain },
      login: { user: monitor, password: env:PASSWORD }, serverName: NODE.example.com`
    expect(await whyClosed(`{ url: "http://NODE:${port}/", ${keys} }`)).toBeUndefined()
    expect(seen).toEqual([
      {
        method: 'PUT',
        body: 'a=ä',
        host: `n1.example.com:${port}`,
        authorization: `Basic ${btoa('monitor:sesame')}`,
        'x-token': 't-1',
        accept: 'text/plain',
        'content-type': 'application/x-www-form-urlencoded',
        'content-length': '4',
        connection: 'close',
      },
    ])
  })
})

describe('TLS', () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-tls-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const file = (name: string): string => join(folder, name)
  for (const name of ['server', 'client'])
    execFileSync(
      'openssl',
      `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -keyout ${name}.key
       -out ${name}.pem -addext subjectAltName=DNS:app.example.com`.split(/\s+/),
      { cwd: folder, stdio: 'ignore' },
    )
  const serving = (requestCert: boolean): Promise<number> => {
    const [key, cert, ca] = ['server.key', 'server.pem', 'client.pem'].map(name => readFileSync(file(name)))
    return portOf(createTlsServer({ key, cert, ca, requestCert }, (_, response) => response.end()))
  }
  const trusted = `ca: "file:${file('server.pem')}"`
  const named = `${trusted}, serverName: app.example.com`
  const presenting = (key: string): string =>
    `${named}, clientCertificate: { certificate: "file:${file('client.pem')}", privateKey: "file:${file(key)}" }`

  test.each([
    ['`trustedCertificates`', '', false],
    ['`serverName: NAME`', trusted, false],
    ['`clientCertificate: {', named, true],
  ])('the error says to write %s', async (advice, keys, wantsCertificate) => {
    const port = await serving(wantsCertificate)
    expect(await whyClosed(`{ url: "https://127.0.0.1:${port}/", ${keys} }`)).toContain(advice)
  })

  test('with all three it is served; a key that does not fit its certificate is named', async () => {
    const url = `url: "https://127.0.0.1:${await serving(true)}/"`
    expect(await whyClosed(`{ ${url}, ${presenting('client.key')} }`)).toBeUndefined()
    await expect(whyClosed(`{ ${url}, ${presenting('server.key')} }`)).rejects.toThrow('belong together')
  })

  test("this machine's CAs are trusted", async () => {
    const sample = { secure: true, certifiedAs: 'app.example.com', path: '/', everyMs: 1 }
    const endpoint = { name: 'a', host: '127.0.0.1', port: await serving(false) }
    // OpenSSL's variable stands in for the system's store, which a process reads only once.
    const { stdout } = await $({ env: { ...process.env, SSL_CERT_FILE: file('server.pem'), NODE_OPTIONS: '' } })`
      ${process.execPath} --input-type=module -e ${`
        import { http } from './harness/probes/http.ts'
        import { startClock } from './harness/time/clock.ts'
        const emit = ({ value, error }) => console.log(error ?? String(value.status))
        http(${JSON.stringify(endpoint)}, ${JSON.stringify(sample)}, { clock: startClock(), emit })({ t: 0, slipMs: 0 })`}`
    expect(stdout.trim()).toBe('200')
  })
})

describe('TCP', () => {
  const ping = 'send: "PING\\r\\n", expect: +PONG'
  const replying = (reply: string) => (socket: Socket) => socket.once('data', () => socket.end(reply))

  test.each<[string, (socket: Socket) => void, string, unknown]>([
    ['stays open', () => undefined, '', undefined],
    ['greets and closes', socket => socket.end('220 ready'), '', undefined],
    ['closes at once', socket => socket.end(), '', expect.stringMatching(/^gives no answer: closed at once\. A load/)],
    ['resets at once', socket => socket.resetAndDestroy(), '', expect.stringMatching(/closed at once|reset/)],
    ['greets as expected', socket => socket.write('220 ready'), 'expect: "220"', undefined],
    ['replies as expected', replying('+PONG\r\n'), ping, undefined],
    ['replies with an error', replying('-LOADING\r\n'), ping, 'answers without the expected content'],
    [
      'gets a request without a condition',
      replying('-LOADING\r\n'),
      'send: PING',
      'would take an error reply for service. Add `expect`, or `lookup` for DNS',
    ],
    ['closes without a reply', replying(''), ping, 'gives no answer: closed at once'],
  ])('a server that %s', async (_, behaviour, keys, why) => {
    await using server = await servePlain(behaviour)
    expect(await whyClosed(`{ url: "tcp://127.0.0.1:${server.port}", ${keys} }`)).toEqual(why)
  })
})

describe('UDP', () => {
  async function replyingWith(reply: (request: Buffer) => Buffer): Promise<{ url: string; close(): void }> {
    const socket = createSocket('udp4').unref()
    socket.on('message', (request, { port, address }) => socket.send(reply(request), port, address))
    await once(socket.bind(0, '127.0.0.1'), 'listening')
    return { url: `url: "udp://127.0.0.1:${socket.address().port}"`, close: () => socket.close() }
  }

  test('bytes are sent and expected, and a closed port is refused', async () => {
    const { url, close } = await replyingWith(request => request.reverse())
    const endpoint = `{ ${url}, send: { hex: 00 1f }, expect: { hex: 1f00 } }`
    expect(await whyClosed(endpoint)).toBeUndefined()
    close()
    expect(await whyClosed(endpoint)).toBe('gives no answer: refused')
  })

  test.each([
    ['8180', '127.0.0.80', undefined],
    ['8180', '127.0.0.8', 'answers with 127.0.0.80 for a.test'],
    ['8182', '127.0.0.80', 'answers SERVFAIL for a.test'],
  ])('a DNS answer with the flags %s, if %s is expected', async (flags, address, why) => {
    // RFC 1035, 4.1: the query's id, flags and counts, its question, and one A record.
    const { url, close } = await replyingWith(query =>
      Buffer.concat([
        query.subarray(0, 2),
        Buffer.from(`${flags}0001000100000000`, 'hex'),
        query.subarray(12, query.indexOf(0, 12) + 5),
        Buffer.from('c00c000100010000000000047f000050', 'hex'),
      ]),
    )
    onTestFinished(close)
    expect(await whyClosed(`{ ${url}, lookup: a.test, expect: ${address} }`)).toBe(why)
  })
})

test.each([
  ['{ command: echo up, expect: up }', undefined],
  ['{ command: echo down, expect: up }', 'answers without the expected text'],
  ['{ command: "echo up; exit 2", expect: up }', 'gives no answer: exit code 2: up'],
  ['{ command: "echo $HAYWIRE_ADDRESS; false" }', 'of n1 gives no answer: exit code 1: 127.0.0.1'],
])('the command endpoint %s', async (endpoint, why) => {
  expect(await whyClosed(endpoint)).toBe(why)
})

describe('MySQL', () => {
  const greeting = Buffer.from('J\0\0\0\n8.4.0\0')

  test.for(['', ', expect: 8.4.0'])('gets only one connection without a login (%j)', async keys => {
    let connections = 0
    await using server = await servePlain(socket => void ((connections += 1) && socket.write(greeting)))
    const endpoint = `{ url: "tcp://127.0.0.1:${server.port}"${keys} }`
    const whys = [await whyClosed(endpoint), await whyClosed(endpoint)]
    expect(whys).toEqual(Array(2).fill(expect.stringMatching(/^gives no answer: login required\. MySQL and MariaDB/)))
    expect(connections).toBe(1)
  })

  test('is probed beside a command that logs in', async () => {
    await using server = await servePlain(socket => void socket.write(greeting))
    const target = targetWith(`a: "tcp://127.0.0.1:${server.port}", b: { command: ": mysql" }`)
    expect(await closedEndpoints(target)).toEqual([])
  })
})
