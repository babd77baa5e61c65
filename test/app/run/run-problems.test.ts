import { expect, test } from 'vitest'
import { withRunProblems } from '../../../app/run/run-problems.ts'
import type { ScenarioResult } from '../../../app/scenario/result.ts'

const blank: Partial<ScenarioResult> = { why: '', failures: [] }
const results = (...verdicts: string[]) => verdicts.map(verdict => ({ ...blank, verdict }) as ScenarioResult)
const open = ['still active on db-1']

test.for([
  ['nothing', { open: [] }, ['pass', 'fail'], ['pass', 'fail']],
  ['a fault that no scenario reported', { open }, ['pass', 'fail'], ['unhealed', 'unhealed']],
  ['a fault that a scenario reported', { open }, ['pass', 'unhealed', 'skipped'], ['pass', 'unhealed', 'skipped']],
  ['crashed probes', { open: [], blind: 'crashed' }, ['pass', 'fail'], ['inconclusive', 'fail']],
] as const)('a run that ends with %s', ([, problems, before, after]) => {
  const found = withRunProblems(results(...before), { blind: undefined, ...problems, open: [...problems.open] })
  expect(found.map(({ verdict }) => verdict)).toEqual(after)
})

test('an active fault forbids the rerun that an overloaded host would allow', () => {
  const spoiled = results('inconclusive', 'unhealed').map(one => ({ ...one, spoiled: 'overloaded' }))
  expect(withRunProblems(spoiled, { blind: undefined, open: [] })[0]?.spoiled).toBe('overloaded')
  expect(withRunProblems(spoiled, { blind: undefined, open })[0]?.spoiled).toBeUndefined()
})
