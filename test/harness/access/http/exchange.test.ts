// A failed request reports whether it may have been sent, with and without TLS.
import { createServer } from 'node:http'
import type { AddressInfo, Server } from 'node:net'
import { createSecureContext } from 'node:tls'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { exchangeHttp } from '../../../../harness/access/http/exchange.ts'
import { timeStandsStill } from '../../../until-end.ts'
import { certificate, nobody, serve, wellBehaved } from '../../probes/misbehaving-server.ts'

const timeouts = { connectMs: 2000, answerMs: 300 }

beforeEach(timeStandsStill)

async function listening(server: Server): Promise<number> {
  onTestFinished(() => void server.close())
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  return (server.address() as AddressInfo).port
}

test('an answer comes with its status, headers and text', async () => {
  const port = await listening(
    createServer((request, response) => {
      let body = ''
      request.on('data', part => (body += part))
      request.on('end', () =>
        response
          .writeHead(202, { location: '/job' })
          .end(`${request.method} ${request.url} ${request.headers.authorization} ${body}`),
      )
    }),
  )
  const outcome = await exchangeHttp(
    { host: '127.0.0.1', port },
    { method: 'PUT', path: '/it', headers: { authorization: 'OAuth 1' }, body: '{"名":1}' },
    timeouts,
  )
  expect(outcome).toMatchObject({
    answer: { status: 202, headers: { location: '/job' }, body: 'PUT /it OAuth 1 {"名":1}' },
  })
})

test('nothing was sent if the connection is refused', async () => {
  const place = { host: '127.0.0.1', port: await nobody() }
  expect(await exchangeHttp(place, { method: 'GET', path: '/' }, timeouts)).toEqual({ error: 'refused', sent: false })
})

test('nothing was sent to a server with an untrusted certificate', async () => {
  await using server = await serve(wellBehaved)
  const ask = (ca: string | undefined) =>
    exchangeHttp(
      { host: '127.0.0.1', port: server.port, secureContext: createSecureContext({ ca }) },
      { method: 'GET', path: '/health' },
      timeouts,
    )
  expect(await ask(certificate)).toMatchObject({ answer: { status: 200, body: '{}' } })
  expect(await ask(undefined)).toEqual({ error: 'certificate DEPTH_ZERO_SELF_SIGNED_CERT', sent: false })
})

test('a request that was reset or never answered may have been read', async () => {
  const broken = await listening(createServer(request => request.socket.destroy()))
  const asked = Promise.withResolvers<void>()
  const silent = await listening(createServer(() => asked.resolve()))
  const ask = (port: number) => exchangeHttp({ host: '127.0.0.1', port }, { method: 'GET', path: '/' }, timeouts)
  expect(await ask(broken)).toEqual({ error: 'reset', sent: true })
  const unanswered = ask(silent)
  await asked.promise
  vi.advanceTimersByTime(timeouts.answerMs)
  expect(await unanswered).toEqual({ error: 'timeout', sent: true })
})
