// Haywire's own time is everything before a scenario's first step, the collection of evidence, and what follows it.
import { expect, test } from 'vitest'
import { firstFaultMs, firstStepMs, scenarioMs } from '../../bench/own-time.ts'

const activity = (t, id, phase) => ({ t, type: 'sample', probe: 'activity', value: { id, phase } })
const scenario = (from, recovery = []) => [
  { t: from, type: 'scenario', scenario: `any/at-${from}`, phase: 'begin' },
  activity(from, 'baseline', 'begin'),
  activity(from + 5, 'baseline', 'end'),
  { t: from + 7, type: 'fault' },
  activity(from + 40, 'baseline', 'end'),
  ...recovery,
  activity(from + 65, 'evidence', 'begin'),
  activity(from + 70, 'evidence', 'end'),
  { t: from + 70, type: 'scenario', scenario: `any/at-${from}`, phase: 'end' },
  activity(from + 71, 'evidence', 'begin'),
]

test('each scenario counts from its first baseline to its evidence', () => {
  expect(scenarioMs([...scenario(10), ...scenario(100)])).toBe(120)
})

test('a reading that outlasts the final watch does not count, but the recovery after it does', () => {
  expect(scenarioMs(scenario(0, [activity(60, 'evidence', 'begin'), activity(62, 'evidence', 'end')]))).toBe(58)
})

test('the first step and the first fault count from the start of the history', () => {
  expect([firstStepMs(scenario(10)), firstFaultMs(scenario(10))]).toEqual([15, 17])
})
