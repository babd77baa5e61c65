// A run says which scenario it is in, and how long the rest should take.
import { expect, test } from 'vitest'
import { Progress } from '../../../reports/terminal/progress.ts'

const minute = 60_000

test('skipped scenarios do not count, and a slow one raises the estimate', () => {
  const progress = new Progress([2 * minute, 0, 2 * minute, 100 * minute], 0)
  expect(progress.say(minute)).toBe('scenario 1 of 3, about 103 min left')
  progress.scenarioEnded(4 * minute)
  progress.scenarioEnded(4 * minute)
  expect(progress.say(4 * minute)).toBe('scenario 2 of 3, about 2 h 33 min left')
})

test('the last scenario may be overdue, and nothing is left after it', () => {
  const progress = new Progress([minute], 0)
  expect(progress.say(25_000)).toBe('about 40 s left')
  expect(progress.say(2 * minute)).toBe('taking longer than expected')
  progress.scenarioEnded(2 * minute)
  expect(progress.say(2 * minute)).toBeUndefined()
})
