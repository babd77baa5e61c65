// What clients must never notice fails without a stated limit, and the reported outage is the one that they had.
import { describe, expect, test } from 'vitest'
import { limitsFor, nobodyStates } from '../../../../harness/scenario/scenario.ts'
import { judgeScenario, scenarioOutages, scenarioOutagesByObserver } from '../../../../harness/systems/checks.ts'
import { readGap, recoveryGap } from '../../../../harness/systems/ssm/limits.ts'
import { checksOf, verdictOn, viewOf, type Served } from '../served.ts'

const standbyLost: Served = { scenario: 'any/loss-of-another-node', limits: { outageMs: 40_000 } }
const failover = { from: 10, to: 15 }

describe('no stated limit is needed', () => {
  test.each<[string, string, Served]>([
    [
      '37 s without service after only a standby was lost',
      'reads-see-no-gap',
      { ...standbyLost, requests: [{ from: 23, to: 60 }] },
    ],
    [
      '2 s of errors after only a standby was lost',
      'no-read-refused-in-service',
      { ...standbyLost, requests: [{ from: 11, to: 13, status: 502 }] },
    ],
    [
      '37 s without an acknowledged write then',
      'writes-stall-shorter-than-bound',
      { ...standbyLost, writes: [{ from: 23, to: 60 }] },
    ],
    [
      'an outage 10 s after the node returned',
      'recovery-interrupts-nobody',
      { requests: [failover, { from: 70, to: 80 }] },
    ],
    [
      'the same, by the check of refusals',
      'no-read-refused-in-service',
      { requests: [failover, { from: 70, to: 80 }] },
    ],
    [
      'an outage as soon as the node returns',
      'recovery-interrupts-nobody',
      { requests: [failover, { from: 61, to: 80 }] },
    ],
    [
      'writes that are refused after it returned',
      'recovery-interrupts-nobody',
      { writes: [failover, { from: 70, to: 76, refused: true }] },
    ],
  ])('%s fails', (_, check, served) => {
    expect(checksOf(served.scenario ?? 'any/loss-of-the-holder')).toContain(check)
    expect(verdictOn(check, served).verdict).toBe('fail')
    expect(verdictOn(check, { ...served, requests: [], writes: [] }).verdict).toBe('pass')
  })

  test('a product on real machines gets the same short gaps', () => {
    const { bounds: limits } = limitsFor(
      { bounds: { readGapMs: readGap, recoveryGapMs: recoveryGap } },
      { twin: false, bounds: {} },
    )
    expect(limits).toEqual({ readGapMs: 3500, recoveryGapMs: 3500 })
  })

  test('an old history that allowed 10 minutes is judged by them, too', () => {
    const view = viewOf({ ...standbyLost, requests: [{ from: 23, to: 60 }] })
    const old = {
      ...view,
      bounds: { readGapMs: 600_000 },
      begin: { ...view.begin!, boundSources: { readGapMs: nobodyStates } },
    }
    expect(judgeScenario(old, ['reads-see-no-gap'])[0]?.verdict).toBe('fail')
  })

  test('a target file may allow a gap', () => {
    const served = { ...standbyLost, requests: [{ from: 23, to: 30 }], limits: { readGapMs: 8000 } }
    expect(verdictOn('reads-see-no-gap', served).verdict).toBe('pass')
  })
})

describe.each(['any/isolation-of-the-holder', 'any/cut-from-the-others'])('%s', scenario => {
  const isolated: Served = { scenario, faults: [{ effect: 'cut-off', node: 'n1', from: 10, to: 60 }] }
  test.each<[string, string, Served, string]>([
    [
      'every second write is refused',
      'no-write-refused-in-service',
      { writes: [{ from: 20, to: 60, refused: true, every: 2 }] },
      'fail',
    ],
    [
      'every third request gets status 500',
      'no-read-refused-in-service',
      { requests: [{ from: 20, to: 60, status: 500, every: 3 }] },
      'fail',
    ],
    [
      'nobody asks during the fault',
      'outage-shorter-than-bound',
      { requests: [{ from: 10, to: 60, unasked: true }] },
      'unknown',
    ],
  ])('%s', (_, check, served, verdict) => {
    expect(checksOf(scenario)).toContain(check)
    expect(verdictOn(check, { ...isolated, ...served }).verdict).toBe(verdict)
  })
})

describe('an endpoint that takes 4.5 s for every request', () => {
  const slow = { from: 15, to: 110, slowMs: 4500 }
  test.each<[string, Served, string]>([
    ['to the end', { requests: [slow] }, 'fail'],
    ['to the end of a watch that stops right after the heal', { requests: [slow], until: 61 }, 'fail'],
    ['until the heal', { requests: [{ ...slow, to: 60 }] }, 'fail'],
    [
      'with too few answers before the fault',
      {
        requests: [
          { from: 0, to: 9, unasked: true },
          { ...slow, from: 10 },
        ],
      },
      'unknown',
    ],
  ])('%s', (_, served, verdict) => {
    expect(verdictOn('no-read-refused-in-service', served).verdict).toBe(verdict)
  })
})

test('a short interruption after recovery does not explain a long one that follows it', () => {
  const requests = [failover, { from: 70, to: 71 }, { from: 72, to: 90 }]
  expect(verdictOn('recovery-interrupts-nobody', { requests }).verdict).toBe('fail')
})

test.for([
  ['were not sent', { unsent: true }, 'pass'],
  ['timed out', {}, 'fail'],
] as const)('the stall of a second fault, if the writes just before it %s', ([, before, verdict]) => {
  const faults = [
    { effect: 'off' as const, node: 'n1', from: 10, to: 60 },
    { effect: 'off' as const, node: 'n2', from: 80.8, to: 90 },
  ]
  const writes = [failover, { from: 80.05, to: 80.75, ...before }, { from: 80.75, to: 86 }]
  expect(verdictOn('recovery-interrupts-nobody', { faults, writes, writeEveryMs: 100 }).verdict).toBe(verdict)
})

test('a node that has returned may close connections as it rejoins, and not afterwards', () => {
  const closedAt = (from: number): Served => ({
    eachNode: true,
    requests: [
      { node: 'n1', from: 10, to: 63 },
      { node: 'n1', from, to: from + 0.2, error: 'closed at once' },
    ],
  })
  expect(verdictOn('no-read-refused-in-service', closedAt(72)).verdict).toBe('pass')
  expect(verdictOn('no-read-refused-in-service', closedAt(80)).verdict).toBe('fail')
})

describe('writes', () => {
  test('that are refused in bursts are not one interruption', () => {
    const bursts = [18, 21, 24, 27].map(from => ({ from, to: from + 2, refused: true as const }))
    expect(verdictOn('no-write-refused-in-service', { writes: [failover, ...bursts] }).verdict).toBe('fail')
    expect(
      verdictOn('no-write-refused-in-service', { writes: [failover, { from: 17, to: 19, refused: true }] }).verdict,
    ).toBe('pass')
  })

  test('are held to the limit of outages if they have none of their own', () => {
    const served = { writes: [{ from: 10, to: 51 }], limits: { outageMs: 40_000 } }
    expect(verdictOn('writes-stall-shorter-than-bound', served).verdict).toBe('fail')
    const own = { ...served, limits: { outageMs: 40_000, writeStallMs: 45_000 } }
    expect(verdictOn('writes-stall-shorter-than-bound', own).verdict).toBe('pass')
  })

  test('count from when the majority is back', () => {
    const faults = ['n1', 'n2'].map(node => ({ effect: 'off' as const, node, from: 10, to: 40 }))
    const back = (to: number) =>
      verdictOn('writes-stall-shorter-than-bound', {
        faults,
        writes: [{ from: 10, to }],
        limits: { writeStallMs: 10_000 },
      })
    expect(back(49)).toMatchObject({ verdict: 'pass', tolerances: ['nobody-may-serve'] })
    expect(back(65).verdict).toBe('fail')
  })
})

describe('the reported outage', () => {
  const reported = (served: Served) =>
    scenarioOutages(viewOf(served)).map(({ ms, seenBy, node, alsoFaults }) => ({
      s: Math.round(ms / 1000),
      seenBy,
      node,
      alsoFaults,
    }))

  test('says if it began only after the heal', () => {
    const beforeHeal = (served: Served) => scenarioOutages(viewOf(served)).map(({ beforeHealMs }) => beforeHealMs)
    expect(beforeHeal({ requests: [failover], writes: [{ from: 70, to: 80 }] })).toEqual([5000])
    expect(beforeHeal({ requests: [failover], writes: [{ from: 70, to: 73 }] })).toEqual([undefined])
  })

  test('includes writes that stall while reads are answered', () => {
    const served = { requests: [{ from: 10, to: 14 }], writes: [{ from: 10, to: 26 }] }
    expect(reported(served)).toEqual([{ s: 16, seenBy: 'writes', node: 'n1' }])
    expect(scenarioOutagesByObserver(viewOf(served)).map(({ seenBy, ms }) => [seenBy, Math.round(ms / 1000)])).toEqual([
      ['web-tcp from harness', 4],
      ['web-http from harness', 4],
      ['writes', 16],
    ])
  })

  test('is the time in which no node of the majority served, once for the whole partition', () => {
    const served: Served = {
      eachNode: true,
      limits: { outageMs: 10_000 },
      faults: [
        { effect: 'cut-apart', node: 'n1', from: 10, to: 42, peers: ['n2', 'n3'] },
        { effect: 'unharmed', node: 'n2', from: 10.01, to: 42, peers: ['n1'] },
        { effect: 'unharmed', node: 'n3', from: 10.02, to: 42, peers: ['n1'] },
      ],
      requests: [
        { node: 'n1', from: 11, to: 43, status: 503 },
        { node: 'n2', from: 10, to: 12, status: 503 },
        { node: 'n3', from: 10, to: 15, status: 503 },
      ],
    }
    expect(reported(served)).toEqual([
      { s: 2, seenBy: 'web-http of any node from harness', node: 'n1', alsoFaults: ['fault-1', 'fault-2'] },
    ])
    expect(verdictOn('outage-shorter-than-bound', served).verdict).toBe('pass')
    // Another node that serves does not excuse one of the majority that does not.
    const oneStaysDown = { ...served, requests: [...served.requests!, { node: 'n3', from: 15, to: 40, status: 503 }] }
    expect(verdictOn('outage-shorter-than-bound', oneStaysDown).verdict).toBe('fail')
  })
})

test.each([
  [11, 'pass'],
  [24, 'unknown'],
  [26, 'fail'],
])('with late probes, an outage that was last seen at %d s is judged by its two ends: %s', (to, verdict) => {
  const served: Served = {
    limits: { outageMs: 15_000 },
    host: { from: 40, to: 110, lateMs: 2000 },
    requests: [
      { from: 10, to },
      { from: to, to: to + 2, unasked: true },
    ],
  }
  expect(verdictOn('outage-shorter-than-bound', served).verdict).toBe(verdict)
})

test('an outage is reported even if its first failed request began before the fault', () => {
  const reportedMs = (to: number) => scenarioOutages(viewOf({ requests: [{ from: 7, to }] }))[0]?.ms
  expect([reportedMs(15), reportedMs(9)]).toEqual([8000, 0])
})
