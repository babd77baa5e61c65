// Haywire's own time is everything before a scenario's first step and from the collection of evidence on.
import { expect, test } from 'vitest'
import { firstFaultMs, firstStepMs, scenarioMs } from '../../bench/own-time.ts'

const activity = (t, id, phase) => ({ t, type: 'sample', probe: 'activity', value: { id, phase } })
const scenario = from => [
  activity(from, 'baseline', 'begin'),
  activity(from + 5, 'baseline', 'end'),
  { t: from + 7, type: 'fault' },
  activity(from + 40, 'baseline', 'end'),
  activity(from + 65, 'evidence', 'begin'),
  activity(from + 70, 'evidence', 'end'),
  activity(from + 71, 'evidence', 'begin'),
]

test('each scenario counts from its first baseline to its first evidence', () => {
  expect(scenarioMs([...scenario(10), ...scenario(100)])).toBe(120)
})

test('the first step and the first fault count from the start of the history', () => {
  expect([firstStepMs(scenario(10)), firstFaultMs(scenario(10))]).toEqual([15, 17])
})
