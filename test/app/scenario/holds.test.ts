// A hold ends when the history shows a complete failover, and otherwise lasts its full length.
import { beforeEach, expect, test } from 'vitest'
import { Holds } from '../../../app/scenario/holds.ts'
import { powerOff } from '../../../harness/faults/index.ts'
import type { Effect, LimitValues } from '../../../harness/history/history.ts'
import type { Lease } from '../../../harness/leases/lease.ts'
import { milliseconds } from '../../../harness/time/duration.ts'
import { acks } from '../../harness/checks/literal.ts'
import { simulateTime } from '../../until-end.ts'
import { scriptedRun, type Script } from './scripted-run.ts'

beforeEach(simulateTime)

/** When a hold of 30 s ends, if the fault hits the primary at 5 s and the outage limit is 45 min. */
async function endOfHold(effect: Effect, script: Script, options?: { until: 'failover' }): Promise<number> {
  const run = scriptedRun({ 0: 'Pss', ...script }, { bounds: { outageMs: 2_700_000 } })
  return endIn(run, effect, options)
}

async function endIn(run: ReturnType<typeof scriptedRun>, effect: Effect, options?: { until: 'failover' }) {
  await run.fault('n1', effect, 5)
  const lease = { fault: powerOff('n1'), hold: length => run.at(5 + milliseconds(length) / 1000) } as Lease
  await new Holds(run.live, run.session).of(lease, run.signal).hold('30s', run.signal, options)
  return run.seconds()
}

test.for<[string, Effect, Script, number]>([
  ['10 s after a failover', 'off', { 6: '-ss', 8: '-Ps' }, 18],
  ['once the partitioned primary has stepped down', 'cut-apart', { 8: 'PPs', 24: 'uPs' }, 25],
  ['in full if it never does', 'cut-apart', { 8: 'PPs' }, 35],
  ['in full if it denies its role only once', 'cut-apart', { 8: 'PPs', 20: 'sPs', 21: 'PPs' }, 35],
  ['in full if it cannot be seen', 'cut-off', { 6: '-ss', 8: '-Ps' }, 35],
  ['in full if nothing happens', 'hurt', {}, 35],
  ['in full if no health check notices a stop', 'stopped', { 8: 'sPs' }, 35],
  ['later if the cluster is slow to notice a partition', 'cut-apart', { 60: 'uPs' }, 70],
  ['at a cap if it never does', 'cut-apart', {}, 185],
])('a hold ends %s', async ([, effect, script, second]) => {
  expect(await endOfHold(effect, script, { until: 'failover' })).toBeOneOf([second, second + 1])
})

test.for<LimitValues>([{ outageMs: 50_000 }, { outageMs: 40_000, writeStallMs: 50_000 }, { writeStallMs: 50_000 }])(
  'a hang that stops the writes outlasts %o, so that the heal cannot make it pass',
  async bounds => {
    const run = scriptedRun({ 0: 'Pss' }, { bounds })
    run.session.history.append(...acks(0.1, 4))
    expect(await endIn(run, 'hurt', { until: 'failover' })).toBe(55)
  },
)

test('a plain hold keeps its length', async () => {
  expect(await endOfHold('off', { 6: '-ss', 8: '-Ps' })).toBe(35)
})
