// Only a measured stall of the probes, or of a node on the test host, explains a missed limit.
import { expect, test } from 'vitest'
import { fail, unknown } from '../../../../harness/check.ts'
import { explainedByHost, hostOverloadIn } from '../../../../harness/checks/tolerances/overloaded-host.ts'
import { sample, sampleSeries, viewOf } from '../literal.ts'

/** The host has this value for the ten seconds that end at 20 s, and is idle for the next 80. */
function hostWith(value, { events = [] } = {}) {
  const samples = sampleSeries(11, 100, 1000, seconds =>
    sample(seconds, 'host', { lateMs: 2, ...(seconds <= 20 && value) }),
  )
  return viewOf({ hostCrowdedMs: 150 }, ...events, ...samples)
}
const explains = (view, byMs, from = 10_000) => explainedByHost(view, [{ byMs, from, to: from + 20_000 }]) !== undefined

test.each([
  ['the slowest node', { waitMs: 200, stalledMs: { a: 100, b: 300 } }, 3000],
  ['a starved node, although Haywire has a CPU', { waitMs: 5, stalledMs: { a: 700 } }, 7000],
  ['the client container', { stalledMs: { a: 20, 'client container': 650 } }, 6500],
  ['late probes', { lateMs: 600 }, 6000],
])("'overloaded-host' explains as much as the stall of %s, and only at that time", (_, value, ms) => {
  const view = hostWith(value)
  expect([explains(view, ms), explains(view, ms + 1), explains(view, 1, 21_000)]).toEqual([true, false, false])
})

const throttled = { type: 'fault', t: 5000, id: '1', fault: 'less-processor', node: 'a', phase: 'requested' }

test.each([
  ['a cluster on other machines', hostWith({ waitMs: 900 })],
  ['nodes that had their CPU', hostWith({ waitMs: 900, stalledMs: { a: 0 } })],
  ['the usual waits', hostWith({ waitMs: 20, stalledMs: { a: 200 } })],
  ['a stall that a fault caused', hostWith({ stalledMs: { a: 900 } }, { events: [throttled] })],
])('nothing is explained for %s', (_, view) => {
  expect(explains(view, 1)).toBe(false)
})

test('only an unknown from the time of the overload calls for a rerun', () => {
  const rerun = verdict => hostOverloadIn(hostWith({ waitMs: 900 }), [verdict]) !== undefined
  const unknowns = [unknown('no sample', 15_000), unknown('no sample', 90_000), unknown('no limit')]
  expect(unknowns.map(rerun)).toEqual([true, false, false])
})

const unclear = { t: 15_000, type: 'step', step: 's#1', phase: 'end', title: 'show sync', unclear: true } as const

test.each([
  ['a starved node', hostWith({ stalledMs: { a: 560 } }), [unknown('slow', 15_000)], true],
  ['a node that was starved at another time', hostWith({ stalledMs: { a: 560 } }), [unknown('slow', 90_000)], false],
  ['the usual waits', hostWith({ stalledMs: { a: 200 } }), [unknown('slow', 15_000)], false],
  ['a throttled node', hostWith({ stalledMs: { a: 900 } }, { events: [throttled] }), [unknown('slow', 15_000)], false],
  ['an unclear answer', hostWith({ stalledMs: { a: 560 } }, { events: [unclear] }), [unknown('odd', 15_000)], false],
  ['a failure', hostWith({ stalledMs: { a: 560 } }), [unknown('slow', 15_000), fail('lost', 15_000)], false],
])('whether %s calls for a rerun', (_, view, verdicts, rerun) => {
  expect(hostOverloadIn(view, verdicts) !== undefined).toBe(rerun)
})
