// A command that succeeds where it must fail makes the verdict unknown, and the cluster is not blamed for it.
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { judgeScenario } from '../../../../../harness/systems/checks.ts'
import { commandsCanFail } from '../../../../../harness/systems/generic/checks/commands-can-fail.ts'
import { records } from '../../../../../harness/systems/generic/writes.ts'
import { fault, heal, sample, sampleSeries } from '../../../checks/literal.ts'
import { off, viewOf, write } from '../quorum/minority.ts'

const statuses = (value: (node: string, seconds: number) => object): HistoryEvent[] =>
  ['n1', 'n2'].flatMap(node =>
    sampleSeries(0, 60, 2000, seconds => sample(seconds, 'word', value(node, seconds), { node })),
  )

function verdictOn(events: HistoryEvent[][], check = commandsCanFail.name): string | undefined {
  const found = judgeScenario(viewOf(events, { size: 2 })).find(one => one.check === check)
  return found && `${found.verdict}: ${found.why}`
}

const stopped = (whole: (node: string, seconds: number) => boolean | null): HistoryEvent[][] => [
  fault(10, 'n1', 'stop-node', 'n1'),
  heal(40, 'n1', 'stop-node', 'n1'),
  statuses((node, seconds) => ({ whole: seconds < 10 || seconds > 40 || whole(node, seconds) })),
]

test('a health check that is always true has checked nothing', () => {
  expect(verdictOn(stopped(() => true))).toMatch(/^unknown: `healthCheck` has checked nothing: .* while n1 was stopped/)
})

test('a brief failure on another node does not show that the stopped one has returned', () => {
  const events = stopped((node, seconds) => node === 'n1' || seconds > 16)
  expect(verdictOn(events)).toMatch(/^unknown: `healthCheck` has checked nothing/)
})

test.each([
  ['fails on the stopped node', (node: string) => node !== 'n1'],
  ['hangs on the stopped node', (node: string) => node !== 'n1' || null],
  ['fails on the other node until the heal', (node: string) => node === 'n1'],
])('a health check that %s counts', (_, whole) => {
  expect(verdictOn(stopped(whole))).toBeUndefined()
})

test.each([
  [40, 'pass'],
  [Infinity, 'fail'],
])('with a health check that never fails, a node that listens again at %d s: %s', (listens, verdict) => {
  const connections = ['n1', 'n2'].flatMap(node =>
    sampleSeries(0, 60, 500, seconds =>
      node === 'n2' || seconds < 10 || seconds >= listens
        ? sample(seconds, 'db-tcp', { connected: true }, { node, from: 'harness' })
        : { ...sample(seconds, 'db-tcp', undefined, { node, from: 'harness' }), error: 'refused' },
    ),
  )
  const view = viewOf([off('n1', 10, 40), statuses(() => ({ whole: true })), connections], {
    size: 2,
    bounds: { convergenceMs: 5000 },
    doors: ['n1', 'n2'].map(node => ({ name: 'db', node })),
  })
  expect(judgeScenario(view, ['cluster-converges'])).toMatchObject([{ verdict }])
})

/** The primary is off from 10 s to 40 s, and the limit is 5 s. The endpoint refuses connections until `servesAt`. */
function verdictOnFailover({ takeoverAt = 25, servesAt = 10, hasCondition = false, more = [] as HistoryEvent[] }) {
  const connections = sampleSeries(0, 60, 500, seconds =>
    seconds < 10 || seconds >= servesAt
      ? sample(seconds, 'db-tcp', { connected: true }, { from: 'harness' })
      : { ...sample(seconds, 'db-tcp', undefined, { from: 'harness' }), error: 'refused' },
  )
  const roles = statuses((node, seconds) => ({ holds: node === 'n1' ? seconds < 10 : seconds > takeoverAt }))
  const view = viewOf([off('n1', 10, 40), roles, connections, more], {
    size: 2,
    bounds: { outageMs: 5000 },
    doors: [{ name: 'db', evidence: hasCondition ? 'content' : 'connection' }],
  })
  const found = judgeScenario(view).find(({ check }) => check === commandsCanFail.name)
  return found && `${found.verdict}: ${found.why}`
}

test('an endpoint that accepts connections without a primary does not pass a late failover', () => {
  expect(verdictOnFailover({})).toMatch(
    /^unknown: the outage was not measured: no node was primary .* db kept answering/,
  )
})

test.each([
  ['the failover is in time', { takeoverAt: 14 }],
  ['it shows the outage', { servesAt: 25 }],
  ['it has a condition', { hasCondition: true }],
  ['a workload measures the outage', { more: write(11, 12, 'fail') }],
  ['another fault delays the failover', { more: off('n2', 12, 20) }],
])('an endpoint is trusted if %s', (_, given) => {
  expect(verdictOnFailover(given)).toBeUndefined()
})

const writes = [1, 14, 16].flatMap(sent => write(sent, sent + 1, 'ok'))
const listing = (...value: string[]): HistoryEvent[] => [
  { t: 70_000, type: 'op', id: 1, client: 'reader', node: 'clients', f: records.read, phase: 'ok', value },
]
const loss = 'no-acknowledged-record-lost'

test('writes that succeed with all nodes off are not lost data', () => {
  const events = [off('n1', 10, 40), off('n2', 10, 40), writes, listing('r-1')]
  for (const check of [commandsCanFail.name, loss])
    expect(verdictOn(events, check)).toMatch(/^unknown: `write` has checked nothing: .* while all nodes were down/)
})

const failover = [
  off('n1', 10, 40),
  writes,
  statuses((node, seconds) => ({ holds: node === 'n1' ? seconds < 10 : seconds > 25 })),
]

test('a write that never fails, even without a primary, counts only if its records are found', () => {
  expect(verdictOn(failover)).toMatch(/^unknown: `write` has checked nothing: .* while no node was primary/)
  expect(verdictOn([...failover, listing('r-1', 'r-14', 'r-16')])).toBeUndefined()
  expect(verdictOn([...failover, write(11, 12, 'fail')])).toBeUndefined()
})

test('lost records still fail if a running node could have acknowledged them', () => {
  expect(verdictOn([...failover, listing('r-1')], loss)).toMatch(/^fail: .*`write` never failed/)
})
