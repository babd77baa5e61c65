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

function proofOf(stop: StopEnding) {
  return judgeScenario(viewWith(stop, 10, 12), ['every-fault-proven-and-healed'])[0]
}

test.for<[StopEnding, string]>([
  [killed, 'the engine killed it after 40 s (start the server with `exec`'],
  [{ ...killed, waitedMs: 2000 }, 'the engine killed it after 2'],
  [{ ...killed, killed: 'early' }, 'it ended with SIGKILL after 40 s (check `stop_signal`'],
  [{ ...killed, killed: 'signal-ignored' }, 'its PID 1 ignores the stop signal, and was killed after 40 s (start'],
  [{ ...killed, of: 'pod' }, 'the kubelet killed it after 40 s (start the server with `exec`'],
  [{ ...killed, of: 'unit', units: ['db.service'] }, 'systemd ended db.service by force after 40 s (check'],
])('the stop %j is unknown, with the edit', ([stop, why]) => {
  const said = expect.stringContaining(`no graceful stop was tested: ${why}`)
  expect(proofOf(stop)).toMatchObject({ verdict: 'unknown', why: said })
})

test('a slow stop without a kill passes, with a note', () => {
  const slow: StopEnding = { of: 'container', waitedMs: 15_000, extraMs: 5000 }
  expect(proofOf(slow)?.verdict).toBe('pass')
  expect(caveatsOf(viewWith(slow, 10, 12))[0]).toBe(
    'n1 took 15 s to stop (`docker stop` would kill it: set `stop_grace_period`)',
  )
})
