// The contract accepts only the stated verdict, and only figures that sampling explains.
import { expect, test } from 'vitest'
import type { Ending } from '../../../reports/run-file.ts'
import { compareLoss, compareOutage, compareVerdict } from '../../../scripts/presets/compare.ts'
import { tableOf } from '../../../scripts/presets/table.ts'

const truths = {
  passes: { verdict: 'passed', failing: [], mayFail: [] },
  races: { verdict: 'passed', failing: [], mayFail: ['no-data-loss'] },
  splits: { verdict: 'failed', failing: ['no-split-brain'], mayFail: ['no-data-loss'] },
} satisfies Record<string, Parameters<typeof compareVerdict>[1]>

test.for<[keyof typeof truths, Ending, string[], string]>([
  ['passes', 'pass', [], 'passed'],
  ['passes', 'inconclusive', [], 'failed'],
  ['passes', 'fail', ['no-data-loss'], 'failed'],
  ['races', 'pass', [], 'passed'],
  ['races', 'fail', ['no-data-loss'], 'passed'],
  ['races', 'fail', [], 'failed'],
  ['splits', 'pass', [], 'failed'],
  ['splits', 'fail', ['no-split-brain'], 'passed'],
  ['splits', 'fail', ['no-split-brain', 'no-data-loss'], 'passed'],
  ['splits', 'fail', ['no-data-loss'], 'failed'],
  ['splits', 'fail', ['no-split-brain', 'no-log-errors'], 'failed'],
  ['splits', 'unhealed', ['no-split-brain'], 'failed'],
])('a cluster that %s, judged %s with %j: %s', ([truth, verdict, checks, result]) => {
  const failures = checks.map(check => ({ check, verdict: 'fail' as const, why: '' }))
  expect(compareVerdict({ verdict, failures }, truths[truth]).result).toBe(result)
})

test('an inconclusive check does not count as failed', () => {
  const failures = [{ check: 'no-split-brain', verdict: 'unknown' as const, why: '' }]
  expect(compareVerdict({ verdict: 'fail', failures }, truths.splits).result).toBe('failed')
})

test.for([
  { ms: 3499, result: 'failed' },
  { ms: 3500, result: 'passed' },
  { ms: 4500, result: 'passed' },
  { ms: 4501, result: 'failed' },
])('an outage of $ms ± 100 ms against 4000 ± 400 ms: $result', ({ ms, result }) => {
  expect(compareOutage({ ms, errorMs: 100 }, { ms: 4000, errorMs: 400 }).result).toBe(result)
})

test('a loss agrees at another rate, but not if it was missed or not measured', () => {
  const client = { records: 41, ms: 8000, errorMs: 400 }
  const reported = [{ records: 16, ms: 7500, errorMs: 1000 }, { records: 0, ms: 0, errorMs: 1000 }, undefined]
  const rows = reported.map(loss => ({ name: 'redis', part: 'partition', ...compareLoss(loss, client) }))
  expect(tableOf(rows).split('\n')).toEqual([
    'Result  Case   Part       Subject       Haywire              Truth, or independent client',
    'ok      redis  partition  lost records  16 in 7.50 ± 1.00 s  41 in 8.00 ± 0.40 s',
    'WRONG   redis  partition  lost records  none                 41 in 8.00 ± 0.40 s',
    'WRONG   redis  partition  lost records  not measured         41 in 8.00 ± 0.40 s',
  ])
})
