// How long a hold lasts if the nodes' answers are doubtful. test/model/waits.test.ts has the usual cases.
import { beforeEach, expect, test } from 'vitest'
import { Holds } from '../../../app/scenario/holds.ts'
import { powerOff } from '../../../harness/faults/index.ts'
import type { Effect } from '../../../harness/history/history.ts'
import type { Lease } from '../../../harness/leases/lease.ts'
import { milliseconds } from '../../../harness/time/duration.ts'
import { simulateTime } from '../../until-end.ts'
import { scriptedRun, type Script } from './scripted-run.ts'

beforeEach(simulateTime)

/** When a hold of 30 s ends, if the fault hits the primary at 5 s. */
async function endOfHold(effect: Effect, script: Script, options?: { until: 'failover' }) {
  const { live, session, signal, ...run } = scriptedRun({ 0: 'Pss', ...script })
  await run.fault('n1', effect, 5)
  const hold: Lease['hold'] = length => run.at(Math.max(run.seconds() + 0.5, 5 + milliseconds(length) / 1000))
  const holds = new Holds({
    decisive: {},
    live,
    timing: { waitAfterHoldMs: () => 0 },
    session,
    target: session.context.target,
    story: { signal, step: (_, body) => body() },
  })
  await holds.of({ fault: powerOff('n1'), hold } as Lease).hold('30s', signal, options)
  return run.seconds()
}

test.for<[string, Effect, Script, number]>([
  ['30 s after a failover', 'off', { 6: '-ss', 8: '-Ps' }, 38],
  ['30 s after a partitioned primary has stepped down', 'cut-apart', { 8: 'PPs', 24: 'uPs' }, 54],
  ['30 s after the failover if it denies its role only once', 'cut-apart', { 8: 'PPs', 20: 'sPs', 21: 'PPs' }, 38],
  ['30 s after the failover if it cannot be seen', 'cut-off', { 6: '-ss', 8: '-Ps' }, 38],
  ['30 s after the failover if no health check notices a stop', 'stopped', { 8: 'sPs' }, 38],
  ['30 s after the fault if nothing happens', 'hurt', {}, 35],
  ['at a cap if a partition is never noticed', 'cut-apart', {}, 338],
])('a hold ends %s', async ([, effect, script, second]) => {
  expect(await endOfHold(effect, script, { until: 'failover' })).toBeOneOf([second, second + 1])
})

test('a plain hold keeps its length', async () => {
  expect(await endOfHold('off', { 6: '-ss', 8: '-Ps' })).toBe(35)
})
