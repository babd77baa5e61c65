import { join } from 'node:path'
import { expect, test } from 'vitest'
import { asInterrupted, resultsOf, withRunProblems } from '../../../app/run/run-problems.ts'
import type { ScenarioResult } from '../../../app/scenario/result.ts'
import { HistoryWriter, readHistory } from '../../../harness/history/history.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import { startClock } from '../../../harness/time/clock.ts'
import { recordRun, rewrite } from '../../reports/verdict/runs.ts'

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

test('a runner that dies loses neither the finished scenarios nor a failure of the one that was running', () => {
  const folder = rewrite(recordRun({ found: [17] }), text =>
    text.slice(0, text.indexOf('{"t":20000,"type":"scenario"')),
  )
  const path = join(folder, 'history.jsonl')
  const history = { path, writer: new HistoryWriter(path, startClock()) }
  const scenarios = ['ssm/first', 'ssm/cut', 'ssm/last'].map(id => ({ id }) as Scenario)
  const answer = { results: [{ ...results('pass')[0], id: 'ssm/first' }], errors: ['killed'], died: true as const }
  const left = { verdict: 'inconclusive', why: 'killed', unfinished: true }
  expect(resultsOf(scenarios, answer, history)).toMatchObject({
    blind: undefined,
    results: [{ verdict: 'pass' }, left, left],
  })
  expect(readHistory(path)).toContainEqual(expect.objectContaining({ type: 'verdict', verdict: 'fail' }))
  // Its report of errors outside the scenarios is missing.
  expect(resultsOf(scenarios.slice(0, 1), answer, history).blind).toBe('killed')
})

test('after a second Ctrl-C, only the scenarios that had not ended count as interrupted', () => {
  const [ended, running] = results('fail', 'fail')
  expect([ended, { ...running, unfinished: true }].map(asInterrupted).map(({ verdict }) => verdict)).toEqual([
    'fail',
    'interrupted',
  ])
})
