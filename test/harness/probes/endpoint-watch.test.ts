// A client machine distinguishes an endpoint that answers late from one that does not answer.
import { spawn } from 'node:child_process'
import { createServer } from 'node:http'
import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import type { Endpoint, EndpointHttp } from '../../../harness/endpoints/endpoint.ts'
import type { Sample } from '../../../harness/probes/samples.ts'
import { portOf } from './listening.ts'
import { servePlain } from './misbehaving-server.ts'

/** The first sample of that probe, from the watcher of an endpoint at that port. */
async function firstSample(probe: string, port: number, asked: Partial<Endpoint>): Promise<Omit<Sample, 't'>> {
  const options = { doors: [{ name: 'api', host: '127.0.0.1', port, everyMs: 100, ...asked }] }
  const watch = spawn('python3', ['-B', 'harness/probes/on-node/door-watch.py', JSON.stringify(options)], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  onTestFinished(() => void watch.kill())
  for await (const line of createInterface(watch.stdout)) {
    const sample = JSON.parse(line)
    if (sample.probe === probe) return sample
  }
  return expect.fail('it ended without a word')
}

const page = { secure: false, path: '/', everyMs: 60_000 }

test('an answer that takes longer than a second is an answer', async () => {
  await using slow = await servePlain(socket =>
    socket.once('data', () => void pause(1200).then(() => socket.end('HTTP/1.1 200 OK\r\n\r\n'))),
  )
  const { value, error, tookMs } = await firstSample('api-http', slow.port, { http: page })
  expect({ value, error }).toEqual({ value: { status: 200, server: null } })
  expect(tookMs).toBeGreaterThan(1100)
})

test.each<[string, Partial<Endpoint>, (socket: Socket) => void, object]>([
  ['is accepted', {}, socket => socket.end(), { value: { connected: true } }],
  ['has to stay open, and does', { mustStayOpen: true }, () => undefined, { value: { connected: true } }],
  ['has to stay open, and is closed', { mustStayOpen: true }, socket => socket.end(), { error: 'closed at once' }],
])('a connection that %s', async (_, asked, behaviour, seen) => {
  await using server = await servePlain(behaviour)
  expect(await firstSample('api-tcp', server.port, asked)).toMatchObject(seen)
})

test.each<[Partial<EndpointHttp>, string | undefined]>([
  [{ expect: 'PUT app.example.com' }, undefined],
  [{ expect: 'Sign in' }, '200 without the expected text'],
  [{ server: { pattern: 'served by (.+)', required: true } }, '200 with text that instancePattern does not match'],
])('an answer in chunks is held to %j', async (expected, wrong) => {
  const port = await portOf(
    createServer(({ method, headers }, response) => {
      response.write(method)
      response.end(` ${headers.host}`)
    }),
  )
  const http = { ...page, method: 'PUT', headers: { host: 'app.example.com' }, ...expected }
  expect((await firstSample('api-http', port, { http })).value).toEqual({ status: 200, server: null, wrong })
})

test('a pattern that backtracks does not hold up the next attempt', async () => {
  const bodies = [`by ${'a'.repeat(60)}!`]
  const port = await portOf(createServer((_, response) => response.end(bodies.pop() ?? 'by gw')))
  const http = { ...page, everyMs: 100, server: { pattern: 'by ((a|aa|gw)+)$' } }
  expect((await firstSample('api-http', port, { http })).value).toEqual({ status: 200, server: 'gw' })
})
