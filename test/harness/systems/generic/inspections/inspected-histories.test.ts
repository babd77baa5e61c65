// Which nodes are asked during a fault, and when GUI, CLI and network count as disagreeing.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../../harness/check.ts'
import type { Effect, HistoryEvent } from '../../../../../harness/history/history.ts'
import { statusNamesThePrimary } from '../../../../../harness/systems/generic/inspections/shown-primary.ts'
import { situationAt } from '../../../../../harness/systems/generic/inspections/situation.ts'
import { heal, sample, sampleSeries } from '../../../checks/literal.ts'
import { endpoint, viewOf } from '../literal.ts'
import { write } from '../quorum/minority.ts'

const fault = (node: string, effect: Effect): HistoryEvent[] =>
  (['requested', 'proven'] as const).map(phase => ({
    t: 10_000,
    type: 'fault',
    id: node,
    fault: 'f',
    node,
    phase,
    effect,
  }))

function trio(...events: HistoryEvent[][]): ScenarioView {
  const view = viewOf([], ...events)
  const nodes = ['n1', 'n2', 'n3'].map(name => ({ name, addresses: {} }))
  return { ...view, run: view.run && { ...view.run, target: { ...view.run.target, nodes } } }
}

test.each([
  ['a node is off', trio(fault('n1', 'off')), [['n2', 'n3'], [], [], true]],
  ['a service is killed', trio(fault('n1', 'hurt')), [['n2', 'n3'], ['n1'], [], true]],
  ['a node is partitioned', trio(fault('n1', 'cut-apart'), fault('n2', 'unharmed')), [['n2', 'n3'], [], ['n1'], true]],
  ['a node is unreachable', trio(fault('n1', 'cut-off')), [['n2', 'n3'], [], [], true]],
  [
    'a partitioned node is fenced',
    trio(fault('n1', 'cut-apart'), [
      { t: 15_000, type: 'power', node: 'n1', action: 'off', after: 14_000, detail: '' },
    ]),
    [['n2', 'n3'], [], [], true],
  ],
  ['two nodes are off', trio(fault('n1', 'off'), fault('n2', 'off')), [[], [], ['n3'], false]],
  ['a pair without quorum loses a node', viewOf(['majority'], fault('n1', 'off')), [['n2'], [], [], true]],
])('the nodes to ask if %s', (_, view, expected) => {
  const { intact, impaired, withoutQuorum, hasQuorum } = situationAt(view, 40_000, 30_000) ?? {}
  expect([intact, impaired, withoutQuorum, hasQuorum]).toEqual(expected)
})

test('a short fault is not inspected, unless clients were seen to be served', () => {
  const served: HistoryEvent = {
    t: 12_000,
    type: 'step',
    step: 's',
    phase: 'end',
    title: 'clients are served',
    check: 'outage-shorter-than-bound',
    outcome: 'pass',
  }
  const views = [trio(fault('n1', 'off')), trio(fault('n1', 'off'), [served])]
  expect(views.map(view => situationAt(view, 13_000, 30_000)?.isNoticed)).toEqual([false, true])
})

test.each([
  ['there is no workload', [], false],
  ['a write is acknowledged during the fault', [write(5, 6, 'ok'), write(20, 21, 'ok')], false],
  ['writes hang since the fault', [write(5, 6, 'ok'), write(20, 21, 'info')], true],
])('whether writes stall if %s', (_, writes, expected) => {
  expect(situationAt(trio(fault('n1', 'hurt'), ...writes), 40_000, 30_000)?.writesStall).toBe(expected)
})

/** n1 is frozen from 10 s to 60 s, and n2 takes over at 14 s. */
function verdictIf(pageOn: (node: string, seconds: number) => string | null, until = 70): string {
  const primaryAt = (seconds: number): string => (seconds < 14 ? 'n1' : 'n2')
  const samples = ['n1', 'n2'].flatMap(node => [
    ...sampleSeries(0, 70, 2000, seconds => sample(seconds, 'word', { holds: primaryAt(seconds) === node }, { node })),
    ...sampleSeries(0, until, 2000, seconds =>
      sample(seconds, 'shown-primary', { check: 'page', primary: pageOn(node, seconds) }, { node }),
    ),
  ])
  const view = viewOf(['majority'], fault('n1', 'frozen'), heal(60, 'n1', 'f', 'n1'), samples, endpoint(0, 9))
  const { verdict, why } = statusNamesThePrimary.judge({ ...view, bounds: { viewsAgreeMs: 10_000 } })
  return `${verdict}: ${why}`
}

test('a page may lag up to the limit, and the faulted node may be wrong', () => {
  expect(verdictIf((node, seconds) => (seconds < (node === 'n1' ? 60 : 22) ? 'n1' : 'n2'))).toMatch(/^pass/)
})

test('a page that lags longer fails', () => {
  expect(verdictIf((_, seconds) => (seconds < 28 ? 'n1' : 'n2'))).toMatch(
    /^fail: .*the check page on n2 said n1 while `isPrimary` on n2 said n2|^fail: .*`isPrimary` on n2 said n2 while the check page on n2 said n1/,
  )
})

test('a page that names nobody, or is not sampled, proves nothing', () => {
  expect(verdictIf(() => null)).toMatch(/^unknown: the check page on n1 never named a primary/)
  expect(verdictIf(() => 'n1', 8)).toMatch(/^unknown: there is no sample of the check page on n1 for/)
})
