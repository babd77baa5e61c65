import { expect, onTestFinished, test, vi } from 'vitest'
import { fillWithCalls } from '../../../../../harness/systems/expressway/workload/full-load.ts'
import { untilEnd } from '../../../../until-end.ts'
import { startRegistrars } from '../registrars.ts'

/** Peers that each accept this many calls. `setUpMs` gives the simulated time that a peer's nth call takes. */
async function peersFor(capacities: number[], setUpMs: (call: number) => number) {
  const signal = untilEnd()
  const { port, registrars } = await startRegistrars(capacities.length, 'tcp', signal)
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const held = capacities.map(() => 0)
  for (const [index, registrar] of registrars.entries()) {
    let expires = 0
    registrar.screens(({ method }) => {
      if (method === 'REGISTER') expires = performance.now() + 60_000
      if (method === 'BYE') held[index] -= 1
      if (method !== 'INVITE') return undefined
      if (held[index] === capacities[index]) return 503
      const tookMs = setUpMs(held[index] + 1)
      vi.advanceTimersByTime(tookMs)
      if (performance.now() > expires) return 404
      held[index] += 1
      return undefined
    })
  }
  const peers = registrars.map(({ host }, index) => ({ name: `peer-${index}`, addresses: { public: host } }))
  const sip = { domain: 'example.test', prefix: 'hw', port, transport: 'tcp', network: 'public' } as const
  return { held, registrars, fill: (most: number) => fillWithCalls(peers, sip, { most, video: false }, signal) }
}

test('slow peers are filled however long it takes, and keep no call or registration', async () => {
  const { held, registrars, fill } = await peersFor([20, 0], () => 25_000)
  expect(await fill(20)).toEqual([
    { taken: 20, refusal: 'the call failed: 503 Screened' },
    { taken: 0, refusal: 'the call failed: 503 Screened' },
  ])
  expect(held).toEqual([0, 0])
  expect(registrars.flatMap(registrar => registrar.registered())).toEqual([])
})

test('a peer without a limit gets one call more than the capacity', async () => {
  const { fill } = await peersFor([Infinity], () => 0)
  expect(await fill(5)).toEqual([{ taken: 6, refusal: 'which exceeded the capacity' }])
})

test('a call without a response is not a refusal, and the earlier calls are ended', async () => {
  const { held, fill } = await peersFor([10], call => (call === 4 ? 61_000 : 0))
  await expect(fill(10)).rejects.toThrow('not within 32')
  expect(held).toEqual([0])
})

test('a peer that drops the connection at its capacity has not refused the call', async () => {
  const crash = new AbortController()
  onTestFinished(() => crash.abort())
  const { port, registrars } = await startRegistrars(1, 'tcp', crash.signal)
  let calls = 0
  registrars[0].screens(({ method }) => {
    if (method === 'INVITE' && (calls += 1) > 3) crash.abort()
    return undefined
  })
  const peers = [{ name: 'peer-0', addresses: { public: registrars[0].host } }]
  const sip = { domain: 'example.test', prefix: 'hw', port, transport: 'tcp', network: 'public' } as const
  await expect(fillWithCalls(peers, sip, { most: 3, video: false }, untilEnd())).rejects.toThrow(/closed|reset/i)
  expect(calls).toBe(4)
})
