// Operations are judged by their share of failures and their latency in each phase, against the baseline.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../harness/check.ts'
import { hasBaseline, isServedNormally } from '../../../../harness/checks/analysis/served.ts'
import { timelineOf } from '../../../../harness/checks/analysis/phases.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { judgeScenario, made, scenarioOutages } from '../../../../harness/systems/checks.ts'
import { sayCounted } from '../../../../reports/say.ts'
import { sayBreakdown } from '../../../../reports/verdict/figures.ts'
import { readBack } from '../operations.ts'
import { verdictOn, viewOf, type Served } from '../served.ts'

const [reads, writes] = ['no-read-refused-in-service', 'no-write-refused-in-service']
const [outage, stall] = ['outage-shorter-than-bound', 'writes-stall-shorter-than-bound']
const [recovery, load] = ['recovery-interrupts-nobody', 'load-high-enough']
const failover = { from: 10, to: 15 }
const third = (from: number, to: number) => ({ from, to, every: 3 })
const seldom = { from: 10, to: 45, every: 25, status: 503 }
const blips = [
  { from: 15, to: 16, error: 'refused' },
  { from: 34.1, to: 34.3, error: 'refused' },
]
/** A demoted primary drops a connection as it restarts, and the address moves a little later. */
const demoted = [
  { from: 15, to: 15.1, error: 'refused' },
  { from: 20, to: 35 },
]
const limits = { outageMs: 20_000 }
const flaky = { from: 0, to: 100, every: 10, refused: true as const }
const partition = [{ effect: 'cut-apart' as const, node: 'n1', from: 10, to: 60 }]
const briefly: Served = {
  limits: { ...limits, loadPerSecond: 1 / 3 },
  faults: [{ ...partition[0]!, to: 24 }],
  writeEveryMs: 1000,
}
const standbyLost: Served = { scenario: 'any/loss-of-another-node', eachNode: true, writeEveryMs: 1000 }

test.each<[string, Served, failing: string[]]>([
  ['a balancer drops a dead backend in time', { limits, requests: [third(10, 25)], writes: [third(10, 25)] }, []],
  ['it does so too late', { limits, requests: [third(10, 40)], writes: [third(10, 40)] }, [outage, stall]],
  [
    'a slow client meets it only twice',
    { limits, writeEveryMs: 1000, writes: [{ from: 10, to: 22, every: 7, refused: true }] },
    [],
  ],
  [
    'a packet is lost after a shorter refusal',
    {
      requests: [
        { from: 11, to: 11.1, error: 'reset' },
        { from: 40, to: 40.9 },
      ],
    },
    [],
  ],
  [
    'a slow client is refused once at a short fault, and once at its heal',
    {
      ...briefly,
      writes: [
        { from: 11, to: 12, refused: true },
        { from: 25, to: 26, refused: true },
      ],
    },
    [],
  ],
  [
    'it is refused now and then until that heal',
    { ...briefly, writes: [{ from: 10, to: 26, every: 5, refused: true }] },
    [writes, `${stall}: unknown`],
  ],
  [
    'a slow client meets it seldom, while the probe keeps failing',
    { requests: [third(10, 45)], writes: [{ from: 10, to: 45, every: 40, refused: true }] },
    [],
  ],
  [
    'that client still fails when the probe no longer does',
    { requests: [third(10, 25)], writes: [{ from: 10, to: 45, every: 40, refused: true }] },
    [writes],
  ],
  ['a Service with five members seldom picks the lost one', { backends: 5, requests: [seldom] }, []],
  ['one with two members would pick it more often', { backends: 2, requests: [seldom] }, [reads]],
  ['a backend is dead from the start', { requests: [{ ...third(0, 110), error: 'refused' }] }, [reads]],
  ['connections are refused twice during one outage', { requests: [...blips, { from: 15, to: 35, status: 503 }] }, []],
  ['requests are served between those', { requests: [...blips, { from: 15, to: 30, status: 503 }] }, [reads]],
  [
    'a TCP endpoint fails twice while no write succeeds',
    { tcpOnly: true, requests: demoted, writes: [{ from: 10, to: 35 }] },
    [],
  ],
  [
    'writes succeed between its failures',
    { tcpOnly: true, requests: demoted, writes: [{ from: 19, to: 35 }] },
    [reads],
  ],
  [
    'its outage outlasts that of the writes',
    { tcpOnly: true, requests: demoted, writes: [{ from: 10, to: 25 }] },
    [reads],
  ],
  ['an HTTP endpoint serves requests between them', { requests: demoted, writes: [{ from: 10, to: 35 }] }, [reads]],
  [
    'a balancer never drops it',
    { requests: [third(10, 60)], writes: [third(10, 60)] },
    [reads, writes, `${outage}: unknown`, `${stall}: unknown`],
  ],
  [
    'a lost packet does not extend the outage',
    {
      limits,
      requests: [
        { from: 10, to: 28 },
        { from: 34, to: 34.4 },
      ],
    },
    [],
  ],
  ['a client keeps trying the faulted node', { limits, eachNode: true, writes: [failover, third(15, 60)] }, []],
  ['it still fails after recovery', { eachNode: true, writes: [third(10, 100)] }, [writes, recovery]],
  ['all its writes fail again', { eachNode: true, writes: [failover, { from: 30, to: 35 }] }, [writes]],
  [
    'a slow client picks a lost standby five times in a row',
    { ...standbyLost, writes: [third(10, 60), { from: 30, to: 35 }] },
    [],
  ],
  ['a client fails as often as before', { limits, writes: [failover, flaky] }, []],
  ['it fails more often after recovery', { writes: [failover, flaky, { ...flaky, from: 62, every: 2 }] }, [writes]],
  ['writes stay slow after recovery', { writes: [{ from: 60, to: 100, slowMs: 2000 }] }, [writes]],
  ['writes were always slow', { writes: [{ from: 0, to: 100, slowMs: 2000 }] }, []],
  [
    'an outage begins as a partition heals',
    { faults: partition, requests: [failover, { from: 59.8, to: 70 }] },
    [recovery],
  ],
  [
    'the outage of a short fault begins after its heal',
    { faults: [{ ...partition[0]!, to: 12 }], requests: [{ from: 13, to: 20 }] },
    [],
  ],
])('%s', (_, served, failing) => {
  const verdicts = judgeScenario(viewOf(served), [reads, writes, outage, stall, recovery, load])
  expect(verdicts.flatMap(({ check, verdict }) => (verdict === 'pass' ? [] : `${check}: ${verdict}`))).toEqual(
    failing.map(check => (check.includes(':') ? check : `${check}: fail`)),
  )
})

test('writes that a busy client could not send in time say nothing about the cluster', () => {
  const view = viewOf({ writes: [failover, { from: 30, to: 33 }] })
  const events = view.events.map(one =>
    one.type === 'op' && one.error && one.t > 30_000 ? { ...one, phase: 'fail' as const } : one,
  )
  expect([view, { ...view, events }].map(one => judgeScenario(one, [writes])[0]?.verdict)).toEqual(['fail', 'pass'])
})

/** Only twelve writes are sent, as by twelve connections. */
const stalled = [
  { from: 65, to: 65.2 },
  { from: 65.2, to: 67.4, slowMs: 6000 },
  { from: 67.4, to: 71, unsent: true as const },
]

test.each<[string, Served, string]>([
  ['twelve writes in a row', { writes: stalled }, 'fail'],
  ['as many, after many single failures', { writes: [...stalled, third(15, 60)] }, 'fail'],
  ['three, which may all have gone to that node', { writes: stalled, writeEveryMs: 1000 }, 'pass'],
])('while a node rejoins, a stall that begins with a failed write holds up %s', (_, served, verdict) => {
  const requests = [{ node: 'n1', from: 10, to: 75 }]
  expect(verdictOn(recovery, { ...served, eachNode: true, requests }).verdict).toBe(verdict)
})

test('only a client that picks nodes itself may lose a write with a standby', () => {
  const inFlight = { ...standbyLost, writes: [{ from: 10, to: 11, refused: true as const }] }
  expect(verdictOn('no-write-fails', inFlight)).toMatchObject({ verdict: 'pass', tolerances: ['faulted-node'] })
  expect(verdictOn('no-write-fails', { ...inFlight, eachNode: undefined }).verdict).toBe('fail')
})

test('a recorded partition of etcd with the stock etcdctl passes, and its share of failed writes is reported', () => {
  const view = scenariosOf(readHistory(join(import.meta.dirname, 'etcdctl-partition.jsonl.gz')))[0]!
  expect(judgeScenario(view).filter(({ verdict }) => verdict !== 'pass')).toEqual([])
  expect(made(view)[0]?.afterFailover).toMatchInlineSnapshot(`
    {
      "attempts": 87,
      "failed": 18,
    }
  `)
})

test('the reported outage includes partial failure, and is a lower bound if only the heal ended it', () => {
  const reported = (served: Served) =>
    scenarioOutages(viewOf(served)).map(({ ms, endedByHeal }) => [Math.round(ms / 1000), endedByHeal])
  expect(reported({ writes: [failover, third(15, 25)] })).toEqual([[15, undefined]])
  expect(reported({ writes: [{ from: 10, to: 61 }] })).toEqual([[51, true]])
})

test('a partial outage is shown with its share', () => {
  expect(scenarioOutages(viewOf({ requests: [third(10, 40)] })).map(sayCounted)).toMatchInlineSnapshot(`
    [
      ", in which 100 of 299 (33 %) attempts failed",
    ]
  `)
})

test('the cluster has neither failed over nor recovered while a share of the requests fails', () => {
  const { episodes } = timelineOf(viewOf({ requests: [{ from: 2, to: 2.05 }, third(10, 40), third(60, 80)] }))
  expect(episodes.flatMap(one => [one.failedOver, one.recovered]).map(t => Math.round(t / 1000))).toEqual([40, 80])
})

test('requests that have yet to time out do not make the service look normal', () => {
  const view = viewOf({ requests: [third(10, 30)] })
  const slow = view.events.map(one => (one.type === 'sample' && one.error ? { ...one, tookMs: 6000 } : one))
  const at = (now: number) => ({ ...view, events: slow.filter(({ t }) => t <= now * 1000) })
  expect([42, 48].map(at).map(isServedNormally)).toEqual([false, true])
})

test('a connection is not called a read', () => {
  const connections = { affects: 'reads', ms: 0, errorMs: 100, connectionsOnly: true } as const
  expect(sayBreakdown([connections, { affects: 'writes', ms: 9000, errorMs: 200 }])).toBe(
    'TCP connections not interrupted, writes 9.00 s',
  )
})

test.each([
  [7000, 'pass'],
  [8000, 'fail'],
])('a replica that lags by %d ms, with a data-loss limit of 2 s: %s', (lagMs, verdict) => {
  const names = Array.from({ length: 500 }, (_, id) => `hw-${id}`)
  const more = [...readBack(101, 'clients', ...names), ...readBack(109, 'n2', ...names).map(op => ({ ...op, lagMs }))]
  expect(verdictOn('no-acknowledged-record-lost', { limits: { dataLossMs: 2000 }, more }).verdict).toBe(verdict)
})

test('a running scenario waits for a baseline, and for normal service', () => {
  const at = (seconds: number[], served: Served) => {
    const view = viewOf(served)
    return seconds.map(now => ({ ...view, events: view.events.filter(({ t }) => t <= now * 1000) }))
  }
  expect(at([0.5, 4, 8], { writes: [{ from: 5, to: 9 }] }).map(hasBaseline)).toEqual([false, true, false])
  const partly = { writes: [failover, third(15, 30)] }
  expect(at([14, 25, 32, 36], partly).map(isServedNormally)).toEqual([false, false, false, true])
  expect(at([25, 42], { requests: [third(10, 30)] }).map(isServedNormally)).toEqual([false, true])
  expect(at([14, 25], { ...partly, eachNode: true }).map(isServedNormally)).toEqual([false, true])
})

test('without a workload, a console command is not taken for a write to wait for', () => {
  const view = viewOf({})
  const command = { t: 1000, type: 'op', id: 1, client: 'console', f: 'command', value: 'stop', phase: 'invoke' }
  const idle = { ...view, events: [command, ...view.events.filter(({ type }) => type !== 'op')] }
  expect([hasBaseline(idle), isServedNormally(idle)]).toEqual([true, true])
})
