// A node that has not rejoined fails the recovery. A replica that looks healthy and lacks records fails as data loss.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../../harness/check.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { judgeScenario, made } from '../../../../../harness/systems/checks.ts'
import { sample, sampleSeries } from '../../../checks/literal.ts'
import { hit, nodes, stored, viewWith, writes } from '../replication/replicated.ts'

const checks = ['no-acknowledged-record-lost', 'cluster-converges']

/** a loses power at 10 s, and returns at 20 s. The `unhealthy` nodes fail their health checks from the fault on. */
function history(unhealthy: string[], copies: Record<string, number[]>, ...more: HistoryEvent[][]): ScenarioView {
  const words = nodes.flatMap(node =>
    sampleSeries(0, 102, 1000, t =>
      sample(t, 'word', { holds: node === 'b', whole: t < 10 || !unhealthy.includes(node) }, { node }),
    ),
  )
  const lists = Object.entries({ clients: [1, 90], a: [1, 90], b: [1, 90], c: [1, 90], ...copies })
  const reads = lists.flatMap(([reader, times]) => (times.length > 0 ? stored(reader, ...times) : []))
  return viewWith({}, words, hit(10, 20, 'a'), writes(1, 90), reads, ...more)
}

function verdictsOf(view: ScenarioView): string[] {
  return judgeScenario(view, checks).map(({ verdict }) => verdict)
}

test.for([
  { case: 'the node that has not rejoined', unhealthy: ['a'], copies: { a: [1] }, verdicts: ['pass', 'fail'] },
  { case: 'the same, by a cluster-wide check', unhealthy: nodes, copies: { a: [1] }, verdicts: ['pass', 'fail'] },
  { case: 'a node that looks healthy', unhealthy: [], copies: { a: [1] }, verdicts: ['fail', 'pass'] },
  { case: 'a healthy node beside it', unhealthy: ['a'], copies: { a: [1], c: [1] }, verdicts: ['fail', 'fail'] },
  { case: 'a node that no fault hit', unhealthy: nodes, copies: { c: [1] }, verdicts: ['fail', 'fail'] },
  { case: 'the clients', unhealthy: ['a'], copies: { clients: [90], b: [90], c: [90] }, verdicts: ['fail', 'fail'] },
])('a record is missing for $case', ({ unhealthy, copies, verdicts }) => {
  expect(verdictsOf(history(unhealthy, copies))).toEqual(verdicts)
})

test('the verdict and the figures name the copy that was left out', () => {
  const view = history(['a'], { a: [1] })
  expect(judgeScenario(view, checks)[0]?.why).toMatch(
    /read back through clients, b, c; not through a, which had not rejoined \(cluster-converges\)$/,
  )
  expect(made(view)).toMatchObject([{ lost: [], staleCopies: ['a'] }])
})

test('a node with the only copy of a record is named first', () => {
  const [loss] = judgeScenario(history(['a'], { clients: [90], b: [90], c: [90] }), checks)
  expect(loss?.why).toMatch(/^a did not rejoin \(cluster-converges\), with the only copy of 1 acknowledged record\. /)
})

test('its copy need not be readable', () => {
  const read = { type: 'op', id: 9000, client: 'records-1', f: 'read', node: 'a' } as const
  const refused: HistoryEvent[] = [
    { ...read, t: 101_000, phase: 'invoke', value: null },
    { ...read, t: 101_100, phase: 'info', error: 'connection refused' },
  ]
  expect(verdictsOf(history(['a'], { a: [] }, refused))).toEqual(['pass', 'fail'])
})

test('the copy counts if the scenario does not check the recovery', () => {
  const view = history(['a'], { a: [1] })
  const begin = { t: 0, type: 'scenario', scenario: 's', phase: 'begin', promises: checks.slice(0, 1) } as const
  expect(judgeScenario({ ...view, begin }).map(({ verdict }) => verdict)).toEqual(['fail'])
})
