// If a node's snapshot is missing, `nothing-left-behind` gives the cause that the history has.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../harness/check.ts'
import { noLeakedState } from '../../../../harness/checks/recovery/no-leaked-state.ts'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { fault, heal, sample, viewOf } from '../literal.ts'
import { primary } from '../story.ts'

const check = noLeakedState({ statement: '', sections: {} })
const taken = (seconds: number, at: string): HistoryEvent => sample(seconds, 'residue', { at }, { node: primary })
const failed = (seconds: number, error: string): HistoryEvent => ({
  t: seconds * 1000,
  type: 'sample',
  probe: 'residue',
  node: primary,
  error,
})
const viewWith = (...events: HistoryEvent[]): ScenarioView => ({
  ...viewOf({}, fault(10, 'ha-stop'), heal(20, 'ha-stop'), events),
  run: undefined,
})
const none = 'no snapshot of primary-node was taken'

test.each([
  [[failed(1, 'timeout'), taken(30, 'after')], `${none} before the scenario: timeout`],
  [[taken(1, 'before'), failed(30, 'refused')], `${none} after the scenario: refused`],
  [[failed(1, 'timeout'), failed(30, 'timeout')], `${none} before or after the scenario: timeout`],
  [[failed(30, 'refused')], `${none} before the scenario; ${none} after the scenario: refused`],
  [[failed(1, 'timeout'), taken(2, 'before')], `${none} after the scenario`],
  [[], `${none} before or after the scenario`],
])('case %#: the error is given for the snapshot that failed', (events, why) => {
  expect(check.judge(viewWith(...events))).toEqual({ verdict: 'unknown', why, at: [] })
})

test('a scenario that ended early is the cause of a missing last snapshot', () => {
  const end = { t: 25_000, type: 'scenario', phase: 'end', scenario: 'any/literal', error: 'interrupted' } as const
  expect(check.judge({ ...viewWith(taken(1, 'before')), end }).why).toBe(
    `${none} after the scenario: the scenario ended early`,
  )
})
