// What a virtual machine records after it was suspended is dated after the pause, not during it.
import { expect, test } from 'vitest'
import { NodeClock } from '../../../harness/probes/node-clock.ts'

const ns = (seconds: number): bigint => BigInt(Math.round(seconds * 1e9))
const offset = (seconds: number) => ({ offsetNs: ns(seconds), errorNs: 0n })

/** A node that booted at 100 s of this host's time. Each poll is: asked, the node's uptime, answered. */
function polled(...polls: [number, number, number][]): NodeClock {
  const clock = new NodeClock()
  clock.measured(offset(-100))
  for (const [asked, uptime, answered] of polls)
    clock.observe({ asked: ns(asked), uptimeNs: ns(uptime), answered: ns(answered) })
  return clock
}

test('a slow answer, a gap between polls and drift are no pause', () => {
  const clock = polled([110, 10, 110.01], [111, 13.5, 113.6], [114, 14, 114.01], [3100, 2999, 3100.01])
  expect([clock.isUnknown, clock.offsetAt(ns(3000))]).toEqual([false, offset(-100)])
})

test('after a pause the offset is measured again, and what may be on either side of it has none', () => {
  const clock = polled([110, 10, 110.01], [143, 13, 143.01])
  expect([clock.isUnknown, clock.offsetAt(ns(14))]).toEqual([true, undefined])
  clock.measured(offset(-130))
  expect([9, 11, 14].map(uptime => clock.offsetAt(ns(uptime)))).toEqual([offset(-100), undefined, offset(-130)])
})

test('a pause that only delayed one answer is noticed at the next', () => {
  expect(polled([110, 10, 110.01], [111, 11.01, 113.02], [114, 12, 114.01]).isUnknown).toBe(true)
})
