import { describe, expect, test } from 'vitest'
import { countScenarios, countUnitTests, skipReasons, slowestFiles, sum, summary } from '../../scripts/summary.ts'

describe('the last line', () => {
  test('sums up unit tests and scenarios', () => {
    const unit = countUnitTests(
      JSON.stringify({ numPassedTests: 40, numFailedTests: 0, numPendingTests: 2, numTodoTests: 1 }),
      0,
    )
    const scenarios = countScenarios(
      JSON.stringify({ scenarios: [{ verdict: 'pass' }, { verdict: 'skipped' }, { verdict: 'inconclusive' }] }),
      4,
    )
    expect(summary(sum(unit, scenarios))).toBe('41 passed, 1 failed, 4 skipped')
  })

  test('counts a run that said nothing, and one that failed outside of any test, as failed', () => {
    expect(countScenarios('', 3)).toEqual({ passed: 0, failed: 1, skipped: 0 })
    expect(countUnitTests(JSON.stringify({ numPassedTests: 5, numFailedTests: 0 }), 1)).toEqual({
      passed: 5,
      failed: 1,
      skipped: 0,
    })
  })
})

test('what was skipped is listed once per skipped group, and by its own title in a group that ran', () => {
  const result = (status: string, group: string[], title: string) => ({ status, ancestorTitles: group, title })
  const assertionResults = [
    result('skipped', ['by netem (skipped: no netem)'], 'is healed'),
    result('skipped', ['by netem (skipped: no netem)'], 'is proven'),
    result('passed', ['logs'], 'by Python 3'),
    result('skipped', ['logs'], 'by Python 2.7'),
    result('skipped', [], 'sudo (skipped: none here)'),
  ]
  expect(skipReasons(JSON.stringify({ testResults: [{ assertionResults }] }))).toEqual([
    'not run: by netem (skipped: no netem)',
    'not run: by Python 2.7',
    'not run: sudo (skipped: none here)',
  ])
})

test('the slowest files come first', () => {
  const testResults = [
    { name: `${process.cwd()}/test/a.test.ts`, startTime: 1000, endTime: 1300 },
    { name: `${process.cwd()}/test/b.test.ts`, startTime: 0, endTime: 12_000 },
  ]
  expect(slowestFiles(JSON.stringify({ testResults }))).toEqual([
    'slowest files:',
    '   12.0 s  test/b.test.ts',
    '    0.3 s  test/a.test.ts',
  ])
  expect(slowestFiles('')).toEqual([])
})
