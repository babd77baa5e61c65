// Each tolerance of the checks on clients: a run just inside it passes and says so, and one just outside it fails.
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { verdictOn, viewOf, type Served } from '../served.ts'

const failover = { from: 10, to: 15 }
const frozen = [{ effect: 'frozen', node: 'n1', from: 10, to: 60 } as const]
const limits = { outageMs: 10_000 }
const after = (...more: NonNullable<Served['requests']>): Served => ({ requests: [failover, ...more] })
const twoLost = ['n1', 'n2'].map(node => ({ effect: 'off' as const, node, from: 10, to: 40 }))
const recovering = (effect: 'off' | 'hurt', ...requests: NonNullable<Served['requests']>): Served => ({
  eachNode: true,
  limits,
  faults: [{ effect, node: 'n1', from: 10, to: 60 }],
  requests,
})
const n1Until = (to: number) => ({ node: 'n1', from: 10, to })
const pause = (from: number, to: number): HistoryEvent[] => [
  { t: from * 1000, type: 'pause', pause: 'p', phase: 'begin', undoes: 'power off n1' },
  { t: to * 1000, type: 'pause', pause: 'p', phase: 'end' },
]
const flaps = [{ effect: 'blips' as const, node: 'n1', from: 10, to: 40 }]
const gaps = (...starts: number[]) => starts.map(from => ({ from, to: from + 0.4 }))

test.each<[tolerance: string, check: string, inside: Served, outside: Served]>([
  [
    'nobody-may-serve',
    'outage-shorter-than-bound',
    { limits, faults: twoLost, requests: [{ from: 10, to: 49 }] },
    { limits, faults: twoLost, requests: [{ from: 10, to: 51 }] },
  ],
  [
    'faulted-node',
    'outage-shorter-than-bound',
    recovering('off', n1Until(89)),
    recovering('off', n1Until(65), { node: 'n1', from: 80, to: 92 }),
  ],
  [
    'faulted-node',
    'outage-shorter-than-bound',
    recovering('hurt', n1Until(65), { from: 10, to: 18 }),
    recovering('hurt', n1Until(65), { from: 10, to: 22 }),
  ],
  [
    'faulted-node',
    'outage-shorter-than-bound',
    recovering('hurt', n1Until(65)),
    recovering('hurt', { node: 'n2', from: 10, to: 65 }),
  ],
  [
    'presenter-pause',
    'outage-shorter-than-bound',
    { limits, faults: frozen, requests: [{ from: 10, to: 61 }], more: pause(17, 59) },
    { limits, faults: frozen, requests: [{ from: 10, to: 61 }], more: pause(19, 59) },
  ],
  [
    'late-during-audits',
    'no-read-refused-in-service',
    after({ from: 102, to: 105, slowMs: 3000 }),
    after({ from: 102, to: 105, status: 500 }),
  ],
  [
    'one-interruption',
    'no-read-refused-in-service',
    after({ from: 17, to: 18, status: 503 }),
    after({ from: 19, to: 20, status: 503 }),
  ],
  [
    'link-flaps',
    'no-read-refused-in-service',
    { faults: flaps, requests: gaps(12, 18, 24, 30, 36) },
    { faults: flaps, requests: gaps(12, 44, 51, 58, 65, 72, 79) },
  ],
  ['lost-packet', 'no-read-refused-in-service', after({ from: 30, to: 31.5 }), after({ from: 30, to: 32 })],
  ['lost-packet', 'no-read-refused-in-service', after(...gaps(20, 30, 40)), after(...gaps(20, 30, 40, 50))],
  [
    'slower-after-failover',
    'no-read-refused-in-service',
    after({ from: 15, to: 110, slowMs: 390 }),
    after({ from: 15, to: 110, slowMs: 410 }),
  ],
  [
    'slower-after-failover',
    'no-read-refused-in-service',
    after({ from: 15, to: 25, slowMs: 1000 }, { from: 25, to: 110, slowMs: 100 }),
    after({ from: 15, to: 26, slowMs: 1000 }),
  ],
  [
    'one-interruption',
    'recovery-interrupts-nobody',
    { ...after({ from: 61, to: 64 }), limits: { recoveryGapMs: 1500 } },
    { ...after({ from: 61, to: 65 }), limits: { recoveryGapMs: 1500 } },
  ],
  [
    'faulted-node',
    'recovery-interrupts-nobody',
    recovering('off', n1Until(64), { node: 'n1', from: 68, to: 80 }),
    recovering('off', n1Until(64), { node: 'n1', from: 80, to: 90 }),
  ],
  [
    'faulted-node',
    'no-write-refused-in-service',
    { eachNode: true, writes: [{ from: 10, to: 60, every: 2 }] },
    { eachNode: true, writes: [2, 3].map(every => ({ from: 10, to: 60, every })) },
  ],
  ['writes-may-wait', 'no-write-fails', { writes: [failover] }, { writes: [{ ...failover, refused: true }] }],
  [
    'one-interruption',
    'no-write-refused-in-service',
    { writes: [failover, { from: 17.6, to: 17.8, refused: true }] },
    { writes: [failover, { from: 18.4, to: 18.6, refused: true }] },
  ],
])('%s, in %s', (tolerance, check, inside, outside) => {
  expect(verdictOn(check, inside)).toMatchObject({ verdict: 'pass', tolerances: expect.arrayContaining([tolerance]) })
  expect(verdictOn(check, outside).verdict).toBe('fail')
})

const stallOfPicker = (...writes: NonNullable<Served['writes']>) =>
  verdictOn('writes-stall-shorter-than-bound', {
    eachNode: true,
    limits: { writeStallMs: 1000 },
    writes: [...writes, { from: 10, to: 60, every: 2 }],
  })

test('a stall loses only the writes that chance sent to the faulted node, and only after the failover', () => {
  expect(stallOfPicker({ from: 30, to: 31.8 })).toMatchObject({ verdict: 'pass', tolerances: ['faulted-node'] })
  expect(stallOfPicker({ from: 30, to: 32.2 }).verdict).toBe('fail')
  const afterPause = (seconds: number) =>
    stallOfPicker({ from: 30, to: 30 + seconds, unsent: true }, { from: 30, to: 31 + seconds }).verdict
  expect([1, 1.4].map(afterPause)).toEqual(['pass', 'unknown'])
  expect(stallOfPicker({ from: 10, to: 11.4 }).verdict).toBe('unknown')
})

test("a faulted node's own outage counts if it never ends, or if the other nodes miss the limit meanwhile", () => {
  const judged = (...requests: NonNullable<Served['requests']>) =>
    verdictOn('outage-shorter-than-bound', recovering('hurt', ...requests)).verdict
  expect([100, 111].map(to => judged(n1Until(to)))).toEqual(['pass', 'fail'])
  expect([19.5, 20].map(to => judged(n1Until(65), { from: 10, to }))).toEqual(['pass', 'fail'])
})

test('the outage that continues after a slow boot has restored quorum is no second outage', () => {
  const slowBoot = (...requests: NonNullable<Served['requests']>) => {
    const view = viewOf({ faults: twoLost, requests })
    const events = view.events
      .map(event => (event.type === 'fault' && event.phase === 'proven-healed' ? { ...event, t: 45_000 } : event))
      .sort((a, b) => a.t - b.t)
    return judgeScenario({ ...view, events }, ['recovery-interrupts-nobody'])[0]?.verdict
  }
  expect(slowBoot({ from: 10, to: 53 })).toBe('pass')
  expect(slowBoot({ from: 10, to: 46 }, { from: 50, to: 58 })).toBe('fail')
})

test('an endpoint may be silent for 1.5 s when its probes stop', () => {
  const silentFrom = (from: number) => verdictOn('outage-shorter-than-bound', { requests: [{ from, to: 110 }] })
  expect(silentFrom(108.5)).toMatchObject({ verdict: 'pass', tolerances: ['lost-packet'] })
  expect(silentFrom(108).verdict).toBe('unknown')
})

test('a run that needs no tolerance lists none', () => {
  expect(verdictOn('no-read-refused-in-service', {})).not.toHaveProperty('tolerances')
})

test("'overloaded-host' explains lateness up to the measured delay, and never a refusal", () => {
  const host = { from: 0, to: 110, waitMs: 60 }
  const outage = (to: number) => verdictOn('outage-shorter-than-bound', { host, limits, requests: [{ from: 10, to }] })
  expect(outage(21).verdict).toBe('fail')
  const stood = { host: { from: 12, to: 13, lateMs: 2000 }, limits }
  expect(verdictOn('outage-shorter-than-bound', { ...stood, requests: [{ from: 10, to: 22 }] }).verdict).toBe('unknown')
  expect(verdictOn('outage-shorter-than-bound', { ...stood, requests: [{ from: 10, to: 23 }] }).verdict).toBe('fail')
  const refused = { ...after({ from: 30, to: 31, status: 500 }), host: { ...host, waitMs: 900 } }
  expect(verdictOn('no-read-refused-in-service', refused).verdict).toBe('fail')
})

test('late answers are an interruption only if nothing else is answered meanwhile', () => {
  const late = (slowMs: number) => verdictOn('no-read-refused-in-service', after({ from: 30, to: 33, slowMs })).verdict
  expect([1200, 2600].map(late)).toEqual(['pass', 'fail'])
})
