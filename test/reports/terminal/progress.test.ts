// A run says which scenario it is in, and how long the rest should take.
import { expect, test } from 'vitest'
import { Progress } from '../../../reports/terminal/progress.ts'

const minute = 60_000

function progressOf(minutes: Record<string, number>, workers?: number): Progress {
  const progress = new Progress(workers)
  progress.expect(Object.entries(minutes).map(([id, length]) => ({ id, expectedMs: length * minute })))
  return progress
}

test.for([
  ['pass', '2 h 33 min'],
  ['fail', '102 min'],
] as const)('skipped scenarios do not count, and after a slow %s %s are left', ([verdict, left]) => {
  const progress = progressOf({ a: 2, b: 0, c: 2, d: 100 })
  expect(progress.say(['a', 'b', 'c'], minute)).toBe('scenario 1 of 3, about 103 min left')
  progress.ended({ id: 'a', verdict }, 4 * minute)
  expect(progress.say(['a', 'b', 'c'], 0)).toBe(`scenario 2 of 3, about ${left} left`)
})

test('a scenario keeps its number on another worker and in a rerun', () => {
  const progress = progressOf({ a: 4, b: 4, c: 4 }, 2)
  expect(progress.say(['b'], 0)).toBe('scenario 2 of 3, about 6 min left')
  for (const id of ['a', 'b', 'c']) progress.ended({ id, verdict: 'inconclusive' }, minute)
  progress.expect([{ id: 'b', expectedMs: 4 * minute }])
  expect(progress.say(['b'], 0)).toBe('scenario 2 of 3, about 4 min left')
})

test('the last scenario may be overdue, and nothing is left after it', () => {
  const progress = progressOf({ a: 1 })
  expect([25_000, 70_000, 100_000].map(ms => progress.say(['a'], ms))).toEqual([
    'about 40 s left',
    'expected to end soon',
    'taking longer than expected',
  ])
  progress.ended({ id: 'a', verdict: 'pass' }, 2 * minute)
  expect(progress.say(['a'], 0)).toBeUndefined()
})
