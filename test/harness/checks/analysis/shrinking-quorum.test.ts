// With and without `quorum-shrinks`: when an outage is excused, and when the nodes that run must not serve.
import { expect, test } from 'vitest'
import { fencingsOf } from '../../../../harness/checks/analysis/fencings.ts'
import { minoritiesOf } from '../../../../harness/checks/analysis/minorities.ts'
import type { TimeWindow } from '../../../../harness/checks/analysis/windows.ts'
import { withoutQuorum } from '../../../../harness/systems/generic/quorum/outages.ts'
import { off, stopped, viewOf } from '../../systems/generic/quorum/minority.ts'
import { poweredOff } from '../../systems/generic/fencing/fenced.ts'

const shutDown = (...when: Parameters<typeof off>) =>
  off(...when).map(event => ({ ...event, fault: 'shut-down', effect: 'off' as const }))
const seconds = (windows: TimeWindow[]) =>
  windows.map(({ from, to }) => `${from / 1000}-${to / 1000}`).join() || 'never'

// Each result is `when an outage is excused / when serving is forbidden`, first with a fixed quorum.
test.for([
  ['two stops in turn', 3, [stopped('n1', 5, 80), stopped('n2', 10, 50)], '10-50 / never', 'never / never'],
  ['two shutdowns in turn', 3, [shutDown('n1', 5, 80), shutDown('n2', 10, 50)], '10-70 / 10-50', 'never / never'],
  ['a shutdown in a pair', 2, [shutDown('n1', 5, 50)], '5-70 / 5-50', 'never / never'],
  ['two shutdowns at once', 3, [shutDown('n1', 9.99, 80), shutDown('n2', 10, 50)], '10-70 / 10-50', '10-70 / never'],
  ['two power losses', 3, [off('n1', 5, 80), off('n2', 10, 50)], '10-70 / 10-50', '10-70 / 10-50'],
  ['a power loss, then a shutdown', 3, [off('n1', 5, 80), shutDown('n2', 10, 50)], '10-70 / 10-50', '10-70 / never'],
  ['the loss of one of the last two', 3, [shutDown('n1', 5, 80), off('n2', 10, 50)], '10-70 / 10-50', '10-70 / 10-50'],
  [
    'the loss of one of the last three',
    4,
    [shutDown('n1', 5, 80), off('n2', 10, 50)],
    '10-70 / 10-50',
    'never / never',
  ],
  [
    'a node that has its vote back',
    4,
    [shutDown('n1', 1, 2), off('n2', 30, 80), off('n3', 40, 50)],
    '40-70 / 40-50',
    '40-70 / 40-50',
  ],
  [
    'a shutdown without quorum',
    4,
    [off('n1', 5, 50), off('n2', 10, 50), shutDown('n3', 20, 50)],
    '10-70 / 10-50',
    '10-70 / 10-50',
  ],
  [
    'the first to leave returns alone',
    3,
    [shutDown('n1', 5, 30), shutDown('n2', 10, 80), shutDown('n3', 20, 80)],
    '10-80 / 10-80',
    '20-80 / 20-80',
  ],
  [
    'the last to leave returns alone',
    3,
    [shutDown('n1', 5, 80), shutDown('n2', 10, 80), shutDown('n3', 20, 30)],
    '10-80 / 10-80',
    '20-80 / 20-30',
  ],
] as const)('%s', ([, size, events, ...expected]) => {
  const views = [viewOf([...events], { size }), viewOf([...events], { size, quorumShrinks: true })]
  expect(views.map(view => `${seconds(withoutQuorum(view))} / ${seconds(minoritiesOf(view))}`)).toEqual(expected)
})

test('shutdowns in turn give the last node a reason to fence itself only if the quorum is fixed', () => {
  const events = [shutDown('n1', 5, 80), shutDown('n2', 10, 50), poweredOff('n3', 20, 21)]
  const views = [viewOf(events), viewOf(events, { quorumShrinks: true })]
  expect(views.map(view => fencingsOf(view).map(({ cause }) => cause?.node))).toEqual([['n2'], [undefined]])
})
