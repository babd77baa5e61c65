// The Date header of a real HTTP server becomes a sample of its clock.
import { once } from 'node:events'
import { createServer, type OutgoingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
import type { Sample } from '../../../harness/probes/samples.ts'
import { watchServiceClocks } from '../../../harness/probes/service-clock.ts'
import { startClock } from '../../../harness/time/clock.ts'

async function firstSamples(headers: OutgoingHttpHeaders): Promise<Sample[]> {
  await using server = createServer((_, response) => {
    response.sendDate = false
    response.writeHead(401, headers).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const endpoint = {
    name: 'web',
    host: '127.0.0.1',
    port,
    everyMs: 100,
    http: { secure: false, path: '/', everyMs: 500 },
  }
  const samples: Sample[] = []
  const over = new AbortController()
  await watchServiceClocks([endpoint], {
    clock: startClock(),
    emit: sample => samples.push(sample),
    signal: over.signal,
  })
  over.abort()
  return samples
}

const hourMs = 3_600_000

test('a clock that is a day behind', async () => {
  const [sample] = await firstSamples({ date: new Date(Date.now() - 24 * hourMs).toUTCString() })
  expect(sample).toMatchObject({ probe: 'service-clock', value: { endpoint: 'web' } })
  expect((sample!.value as { aheadMs: number }).aheadMs / hourMs).toBeCloseTo(-24, 1)
})

test.each([
  ['no date', {}],
  ['a date without a zone', { date: 'Sun Nov  6 08:49:37 1994' }],
  ['a response from a cache', { date: 'Sun, 06 Nov 1994 08:49:37 GMT', age: '600' }],
])('%s gives no sample', async (_, headers) => expect(await firstSamples(headers)).toEqual([]))
