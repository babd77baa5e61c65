// What the endpoint probes record for each way in which a server can answer or fail.
import { setTimeout as pause } from 'node:timers/promises'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { startClock } from '../../../harness/time/clock.ts'
import type { Sample } from '../../../harness/probes/samples.ts'
import { tcp } from '../../../harness/probes/tcp.ts'
import { http } from '../../../harness/probes/http.ts'
import { timeStandsStill } from '../../until-end.ts'
import { certificate, serve, servePlain, wellBehaved } from './misbehaving-server.ts'

const clock = startClock()

beforeEach(timeStandsStill)

const endpointAt = (port: number, ca: string) => ({
  name: 'vip',
  host: '127.0.0.1',
  port,
  http: { secure: true, ca, path: '/', everyMs: 200, serves: [403], server: { pattern: 'served by (\\S+)' } },
})

async function observe(
  probe: 'tcp' | 'https',
  port: number,
  ca: string = certificate,
): Promise<Omit<Sample, 'tookMs'>> {
  const { promise, resolve } = Promise.withResolvers<Sample>()
  const endpoint = endpointAt(port, ca)
  const attempt =
    probe === 'tcp' ? tcp(endpoint, { clock, emit: resolve }) : http(endpoint, endpoint.http, { clock, emit: resolve })
  attempt({ t: 1, slipMs: 0.126 })
  const { tookMs, ...sample } = await promise
  expect(tookMs).toBeTypeOf('number')
  return sample
}

async function deserted(): Promise<number> {
  const server = await servePlain(() => undefined)
  await server[Symbol.asyncDispose]()
  return server.port
}

describe('TCP', () => {
  const common = { t: 1, probe: 'vip-tcp', from: 'harness', slipMs: 0.13 }

  test('the server listens', async () => {
    await using server = await servePlain(() => undefined)
    expect(await observe('tcp', server.port)).toEqual({ ...common, value: { connected: true } })
  })

  test('the server listens, and this process was stalled when the connection completed', async () => {
    await using server = await servePlain(() => undefined)
    // Timers come first after that, as after any stall.
    await pause(1)
    const looked = observe('tcp', server.port)
    vi.advanceTimersByTime(60_000)
    expect(await looked).toEqual({ ...common, value: { connected: true } })
  })

  test('nothing listens', async () => {
    expect(await observe('tcp', await deserted())).toEqual({ ...common, error: 'refused' })
  })
})

describe('HTTPS', () => {
  const common = { t: 1, probe: 'vip-https', from: 'harness', slipMs: 0.13 }

  test('the application answers, and says on which server', async () => {
    await using server = await serve((_request, response) => {
      response.end('served by primary-node')
    })
    expect(await observe('https', server.port)).toEqual({ ...common, value: { status: 200, server: 'primary-node' } })
  })

  test('it refuses who has not logged in, and so it serves', async () => {
    await using server = await serve((_request, response) => {
      response.writeHead(403).end()
    })
    expect(await observe('https', server.port)).toEqual({
      ...common,
      value: { status: 403, server: null, serves: true },
    })
  })

  test('it answers that its database does not', async () => {
    await using server = await serve((_request, response) => {
      response.writeHead(503).end()
    })
    expect(await observe('https', server.port)).toEqual({ ...common, value: { status: 503, server: null } })
  })

  test('nothing listens', async () => {
    expect(await observe('https', await deserted())).toEqual({ ...common, error: 'refused' })
  })

  test('it hangs up', async () => {
    await using server = await servePlain(socket => socket.resetAndDestroy())
    expect(await observe('https', server.port)).toEqual({ ...common, error: 'reset' })
  })

  test('it answers late', async () => {
    await using server = await serve((_request, response) => {
      vi.advanceTimersByTime(4000)
      response.end('served by primary-node')
    })
    expect(await observe('https', server.port)).toEqual({ ...common, value: { status: 200, server: 'primary-node' } })
  })

  test('it accepts and never answers', async () => {
    await using server = await servePlain(socket => socket.once('data', () => vi.advanceTimersByTime(5000)))
    expect(await observe('https', server.port)).toEqual({ ...common, error: 'timeout' })
  })

  test('it cannot prove who it is', async () => {
    await using server = await serve(wellBehaved)
    expect(await observe('https', server.port, '')).toEqual({
      ...common,
      error: 'certificate DEPTH_ZERO_SELF_SIGNED_CERT',
    })
  })
})

test('an endpoint without TLS is probed by POST, and the body identifies the server', async () => {
  const { promise, resolve } = Promise.withResolvers<Sample>()
  await using server = await servePlain(socket =>
    socket.once('data', asked => {
      const [, start, question] = /^(.*)\r\n[^]*\r\n\r\n(.*)$/.exec(String(asked)) ?? []
      socket.end(`HTTP/1.1 200 OK\r\n\r\n${JSON.stringify({ who: `${start} ${question}` })}`)
    }),
  )
  const endpoint = { name: 'api', host: '127.0.0.1', port: server.port }
  const sample = { secure: false, path: '/ready', post: '{}', everyMs: 200, server: { pattern: '"who":"([^"]*)"' } }
  http(endpoint, sample, { clock, emit: resolve })({ t: 1, slipMs: 0 })
  expect(await promise).toMatchObject({ probe: 'api-http', value: { status: 200, server: 'POST /ready HTTP/1.1 {}' } })
})

test('other paths are tried only until one answers, and later errors of that one are recorded', async () => {
  const answers = { '/old': [404], '/new': [403, 404, 403] }
  await using server = await serve((request, response) => {
    response.writeHead(answers[request.url].shift()).end()
  })
  const endpoint = endpointAt(server.port, certificate)
  const told: unknown[] = []
  const emit = ({ value }: Sample): void => void told.push(value)
  const attempt = http(endpoint, { ...endpoint.http, path: '/old', orPaths: ['/new', '/newest'] }, { clock, emit })
  for (let t = 1; t < 5; t += 1) await new Promise<void>(settled => attempt({ t, slipMs: 0 }, settled))
  expect(told).toMatchObject([{ status: 403 }, { status: 404 }, { status: 403 }])
})

test('an attempt that hangs does not delay later ones', async () => {
  await using silent = await servePlain(() => undefined)
  await using answering = await serve(wellBehaved)
  const told: Sample[] = []
  const both = Promise.withResolvers<void>()
  const emit = (sample: Sample): void => {
    if (told.push(sample) === 2) both.resolve()
    else vi.advanceTimersByTime(5000)
  }
  const watch = (port: number) =>
    http(endpointAt(port, certificate), endpointAt(port, certificate).http, { clock, emit })
  watch(silent.port)({ t: 1, slipMs: 0 })
  watch(answering.port)({ t: 2, slipMs: 0 })
  await both.promise
  expect(told.map(({ t, error }) => ({ t, error }))).toEqual([
    { t: 2, error: undefined },
    { t: 1, error: 'timeout' },
  ])
})
