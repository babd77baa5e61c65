// A wait for silence at the VIP sees a brief outage, also while an earlier request hangs.
import { once } from 'node:events'
import { createServer, type AddressInfo, type Socket } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import type { Expectation } from '../../../../../harness/scenario/steps/story.ts'
import { expectVipUnserved } from '../../../../../harness/systems/ssm/expectations/vip.ts'
import type { Duration } from '../../../../../harness/time/duration.ts'
import { eventually } from '../../../../../harness/time/eventually.ts'
import { memoryTarget } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'

/** Waits for silence at a server that accepts connections and never answers. */
async function waitAtHungServer(within: Duration) {
  const server = createServer(socket => socket.on('error', () => undefined).resume()).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const cluster = { vip: '127.0.0.1', target: { ...memoryTarget, gui: { url: `https://127.0.0.1:${port}` } } }
  const story = {
    expect: (title: string, { look }: Expectation<unknown>) => eventually(title, look, { within, signal: untilEnd() }),
  }
  return { server, waiting: expectVipUnserved({ cluster, story } as never, 'gui-as-documented', { within }) }
}

test('an outage is seen before the request that it left hanging has timed out', async () => {
  const { server, waiting } = await waitAtHungServer('20s')
  const [hanging] = (await once(server, 'connection')) as [Socket]
  server.close()
  await waiting
  expect(hanging.readableEnded).toBe(false)
  await once(hanging, 'close')
})

test('a server that only hangs is not silent', async () => {
  const { waiting } = await waitAtHungServer('500ms')
  await expect(waiting).rejects.toThrow('not within 500ms: no server serves the VIP')
})
