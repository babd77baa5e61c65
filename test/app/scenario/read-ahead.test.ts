// A reading that follows a hold or a watch ends with it instead, and counts only if nothing has happened since.
import { beforeEach, expect, test, vi } from 'vitest'
import { Holds } from '../../../app/scenario/holds.ts'
import { isSameSince, readingAhead } from '../../../app/scenario/read-ahead.ts'
import { RecoveryWatch } from '../../../app/scenario/recovery-watch.ts'
import { powerOff } from '../../../harness/faults/index.ts'
import type { Lease } from '../../../harness/leases/lease.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import { aborted, limited } from '../../../harness/time/deadline.ts'
import { simulateTime } from '../../until-end.ts'
import { scriptedRun, type Script } from './scripted-run.ts'

beforeEach(simulateTime)

/** The primary n1 is off from 5 s on, and n2 takes over at 8 s. */
function powerLoss(script: Script, expectedMs?: number, { hangs = false } = {}) {
  const run = scriptedRun({ 0: 'Pss', 6: '-ss', 8: '-Ps', ...script })
  const began: number[] = []
  const read = async (signal: AbortSignal) => {
    began.push(run.seconds())
    await (hangs ? aborted(signal) : run.at(run.seconds() + 4))
  }
  const ahead = {
    expectedMs: () => expectedMs,
    read,
    discard: vi.fn<() => void>(),
    announce: () => new DisposableStack(),
  }
  return { ...run, began, ahead }
}

test.for<[string, number | undefined, boolean, number[], number]>([
  ['ends with the hold', 4000, false, [34], 38],
  ['is left for later if its length is unknown', undefined, false, [], 38],
  ['is left for later if it is slow', 11_000, false, [], 38],
  ['is aborted if it hangs', 4000, true, [34], 48],
])('a reading of the survivors %s', async ([, expectedMs, hangs, expected, end]) => {
  const { live, session, signal, ahead, began, ...run } = powerLoss({}, expectedMs, { hangs })
  await run.fault('n1', 'off', 5)
  const holds = new Holds({
    decisive: {},
    live,
    losses: { ahead },
    timing: { waitAfterHoldMs: () => 0 },
    session,
    target: session.context.target,
    story: { signal, step: (_, body) => body() },
  })
  const hold = () => run.at(Math.max(run.seconds() + 0.5, 35))
  await holds.of({ fault: powerOff('n1'), hold } as unknown as Lease).hold('30s', signal, { until: 'failover' })
  expect(began).toEqual(expected.map(second => expect.toBeOneOf([second, second + 1])))
  expect(run.seconds()).toBeOneOf([end, end + 1])
})

test.for<[string, Script, boolean]>([
  ['counts if the cluster stays healthy', {}, true],
  ['is dropped after a failback', { 39: 'Pss' }, false],
])('a reading at the end of the last watch %s', async ([, script, counts]) => {
  const { live, session, signal, ahead, began, ...run } = powerLoss({ 12: 'sPs', ...script }, 4000)
  const scenario = { id: 'any/it', promises: ['no-automatic-failback'] } as Scenario
  const watch = Object.assign(new RecoveryWatch(scenario, session, { limit: limited(600_000, signal), live }), {
    ahead,
  })
  await run.fault('n1', 'off', 5, 10)
  await watch.atTheEnd(signal)
  expect([began, run.seconds()]).toEqual([[38], 42])
  expect(isSameSince(live.read(), 38_000)).toBe(counts)
})

test.for([
  [24, 0],
  [26, 1],
])('a reading that ends at 20 s, in a wait that lasts until %i s, is discarded %i times', async ([end = 0, times]) => {
  const { signal, ahead, at } = powerLoss({}, 4000)
  await readingAhead(ahead, { signal, leftMs: async () => 20_000, wait: () => at(end) })
  expect(ahead.discard.mock.calls.length).toBe(times)
})

test('a wait that is nearly over leaves the reading for later', async () => {
  const { signal, ahead, at, began } = powerLoss({}, 4000)
  await readingAhead(ahead, { signal, leftMs: async () => 1000, wait: () => at(1) })
  expect(began).toEqual([])
})

test('a wait that fails does not wait for the reading', async () => {
  const { signal, ahead, at, seconds } = powerLoss({}, 4000, { hangs: true })
  const wait = () => at(2).then(() => Promise.reject(new Error('overdue')))
  await expect(readingAhead(ahead, { signal, leftMs: async () => 2000, wait })).rejects.toThrow('overdue')
  expect(seconds()).toBe(2)
})

test('a reading is outdated by a heal, a recovery and a step', async () => {
  const { live, session, ...run } = powerLoss({ 25: 'sPs' })
  await run.fault('n1', 'off', 5, 20)
  expect(isSameSince(live.read(), 15_000)).toBe(false)
  await run.at(35)
  expect([22_000, 30_000].map(t => isSameSince(live.read(), t))).toEqual([false, true])
  session.history.append({ type: 'step', step: 'click', phase: 'begin', title: 'click' })
  expect(isSameSince(live.read(), 30_000)).toBe(false)
})
