// What a suite's result counts as.
import { expect, test } from 'vitest'
import { suiteResult } from '../../../scripts/qualify/items.ts'

const a = (verdict, more = {}) => ({ id: 'ssm/a', verdict, ...more })
const b = (verdict, more = {}) => ({ id: 'ssm/b', verdict, ...more })

test('skipped scenarios and expected failures have their own counts', () => {
  expect(suiteResult({ scenarios: [a('skipped'), b('fail', { countsAs: 'pass' })] }, 0)).toEqual({
    counts: { passed: 1, failed: 0, skipped: 1 },
    expected: 1,
    wrong: [],
  })
})

test.for([
  ['an inconclusive scenario', a('inconclusive')],
  ['one that stays spoiled by the host', a('inconclusive', { spoiled: 'late' })],
  ['an exit code that no scenario explains', a('pass')],
])('%s is a failure', ([, scenario]) => {
  expect(suiteResult({ scenarios: [scenario] }, 4).counts.failed).toBe(1)
})

test('what the budget left is no failure', () => {
  const run = { scenarios: [a('pass'), b('inconclusive', { unfinished: true })], left: ['ssm/b'] }
  expect(suiteResult(run, 4)).toMatchObject({ counts: { passed: 1, failed: 0 }, unfinished: true })
})

test('a plan is finished without the manual cases that were not selected', () => {
  const result = suiteResult({ scenarios: [{ id: 'case/PM-1', verdict: 'pass' }], left: ['PM-9'] }, 0)
  expect(result).toEqual({ counts: { passed: 1, failed: 0, skipped: 0 }, expected: 0, wrong: [] })
})

test('an unfit cluster ends the suite, although scenarios are left', () => {
  const result = suiteResult({ scenarios: [a('pass'), b('unfit', { unfinished: true })], left: ['ssm/b'] }, 3)
  expect(result).toEqual({ counts: { passed: 1, failed: 1, skipped: 0 }, expected: 0, wrong: ['ssm/b'] })
})

test('a pass after a resume does not hide an inconclusive first attempt', () => {
  const scenarios = [a('inconclusive'), b('inconclusive', { unfinished: true })]
  const earlier = suiteResult({ scenarios, left: ['ssm/b'] }, 4)
  expect(suiteResult({ scenarios: [a('pass'), b('pass')] }, 0, earlier)).toMatchObject({
    counts: { passed: 1, failed: 1 },
    wrong: ['ssm/a'],
  })
})
