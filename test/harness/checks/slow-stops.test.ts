// A stop is requested at 10 s, and ends in a kill at 50 s. The engine's default would have killed it at 20 s.
import { expect, test } from 'vitest'
import { caveatsOf } from '../../../app/run/caveats.ts'
import type { StopEnding } from '../../../harness/history/schema/fault.ts'
import { storedId } from '../../../harness/history/stored-ids.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { viewOf } from './served.ts'

const killed: StopEnding = { of: 'container', waitedMs: 40_000, killed: 'timeout' }
const extended = { ...killed, extraMs: 30_000 }

function viewWith(stop: StopEnding, from: number, to: number) {
  const head = { type: 'fault', id: 'stop', fault: 'shut-down', node: 'n1' } as const
  return viewOf({
    faults: [],
    limits: { outageMs: 15_000 },
    requests: [{ from, to }],
    writes: [{ from, to }],
    more: [
      { ...head, t: 10_000, phase: 'requested', effect: 'off' },
      { ...head, t: 50_100, phase: 'proven', tookMs: 40_100, stop },
      { ...head, t: 80_000, phase: 'healed' },
      { ...head, t: 80_100, phase: 'proven-healed' },
    ],
  })
}

test.for<[string, StopEnding, number, number, string]>([
  ['that spans the slow stop', extended, 10, 53, 'fail'],
  ['after the kill, within the limit', extended, 51, 64, 'pass'],
  ['after the kill, just beyond it', extended, 51, 68, 'fail'],
])('an outage %s', ([, stop, from, to, expected]) => {
  const checks = [storedId('check', 'outage-within-limit'), storedId('check', 'write-stall-within-limit')]
  const outcomes = judgeScenario(viewWith(stop, from, to), checks).map(({ verdict }) => verdict)
  expect(outcomes).toEqual([expected, expected])
})

test.for<[StopEnding, string]>([
  [killed, 'unknown'],
  [{ ...killed, of: 'unit' }, 'unknown'],
  [{ ...killed, waitedMs: 10_000 }, 'unknown'],
  [{ ...killed, waitedMs: 2000 }, 'pass'],
  [{ ...killed, of: 'pod' }, 'pass'],
  [{ ...killed, killed: 'signal-ignored' }, 'pass'],
  [{ of: 'container', waitedMs: 15_000, extraMs: 5000 }, 'pass'],
])('the proof of the stop %j is %s', ([stop, expected]) => {
  expect(judgeScenario(viewWith(stop, 10, 12), ['every-fault-proven-and-healed'])[0]?.verdict).toBe(expected)
})

test.for<[StopEnding, string]>([
  [
    extended,
    'no graceful stop of n1 was tested: the engine killed it after 40 s (start the server with `exec` in the ' +
      'entrypoint, or set `stop_signal`, `stop_grace_period` or ' +
      '`onNodes.stop`)',
  ],
  [
    { of: 'container', waitedMs: 10_000, killed: 'signal-ignored' },
    'no graceful stop of n1 was tested: its PID 1 ignores the stop signal, and was killed after 10 s (start the ' +
      'server with `exec` in the entrypoint, or set `stop_signal` or `onNodes.stop`)',
  ],
  [
    { of: 'container', waitedMs: 15_000, extraMs: 5000 },
    'n1 took 15 s to stop (`docker stop` would kill it: set `stop_grace_period`)',
  ],
  [
    { of: 'unit', units: ['db.service'], waitedMs: 30_000, killed: 'timeout' },
    'no graceful stop of n1 was tested: systemd ended db.service by force after 30 s (check `KillSignal` and ' +
      '`TimeoutStopSec`)',
  ],
])('the first note names %j', ([stop, note]) => {
  expect(caveatsOf(viewWith(stop, 10, 12))[0]).toBe(note)
})
