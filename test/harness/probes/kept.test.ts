// A kept-alive connection fails only as it would for a client with a pool: if it hangs, not if it is closed.
import { EventEmitter, on } from 'node:events'
import { createServer, type Socket } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Endpoint } from '../../../harness/endpoints/endpoint.ts'
import { samplersOf } from '../../../harness/probes/endpoint-samplers.ts'
import type { Sample } from '../../../harness/probes/samples.ts'
import { now, startClock } from '../../../harness/time/clock.ts'
import { portOf } from './listening.ts'

const protocols: Record<string, Partial<Endpoint>> = {
  HTTP: { http: { secure: false, path: '/', everyMs: 500, expect: 'up' } },
  TCP: { exchange: { over: 'tcp', everyMs: 500, sendHex: '3f', expectHex: Buffer.from('up').toString('hex') } },
}

const answer = (socket: Socket, text = 'up'): void =>
  void socket.write(`HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n${text}`)

/** The server does `again` with every request but the first of a connection, and `first` with that. */
async function watching(
  asked: Partial<Endpoint>,
  {
    first = answer,
    again,
    timeoutMs = 60_000,
  }: Partial<Record<'first' | 'again', typeof answer>> & { timeoutMs?: number },
): Promise<{ round(): Promise<Sample>; reused(): number }> {
  let reused = 0
  const server = createServer(socket =>
    socket.once('data', () => {
      first(socket)
      socket.on('data', () => {
        reused += 1
        again?.(socket)
      })
    }),
  )
  const endpoint = {
    name: 'a',
    host: '127.0.0.1',
    port: await portOf(server),
    everyMs: 100,
    kept: { timeoutMs },
    ...asked,
  }
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  const samples = new EventEmitter()
  const kept = on(samples, 'a-kept')
  const clock = startClock()
  const request = samplersOf(endpoint, { clock, emit: sample => samples.emit(sample.probe, sample) }, stop.signal).at(
    -1,
  )
  return {
    async round() {
      request?.look({ t: now(clock), slipMs: 0 })
      return (await kept.next()).value[0]
    },
    reused: () => reused,
  }
}

const served = { value: expect.not.objectContaining({ wrong: expect.anything() }) }

describe.each(Object.entries(protocols))('over %s', (_, asked) => {
  test.each<[string, Parameters<typeof watching>[1]]>([
    ['keeps it', { again: answer }],
    ['resets it, as the new owner of a VIP does', { again: socket => socket.resetAndDestroy() }],
    ['closes it just as it is used', { again: socket => socket.end() }],
  ])('the client is served by a server that %s', async (_, server) => {
    const { round, reused } = await watching(asked, server)
    expect([await round(), await round(), await round()]).toMatchObject([served, served, served])
    expect(reused()).toBe(2)
  })

  test('the client is served by a server that closes idle connections', async () => {
    const { round } = await watching(asked, { first: socket => (answer(socket), socket.end()) })
    expect([await round(), await round()]).toMatchObject([served, served])
  })

  test('a connection that hangs is unanswered, until the timeout of the client replaces it', async () => {
    const { round } = await watching(asked, { timeoutMs: 1000 })
    expect([await round(), await round(), await round()]).toMatchObject([served, { error: 'timeout' }, served])
  })
})

test('a client that has no short timeout goes on waiting, although new connections are served', async () => {
  const hanging: Socket[] = []
  const { round, reused } = await watching(protocols.HTTP ?? {}, { again: socket => void hanging.push(socket) })
  expect([await round(), await round()]).toMatchObject([served, { error: 'timeout' }])
  expect([reused(), hanging[0]?.readyState]).toEqual([1, 'open'])
  hanging[0]?.resetAndDestroy()
  expect(await round()).toMatchObject(served)
})
