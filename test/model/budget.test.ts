// A time budget is kept on the model cluster, and neither hides a failure nor causes one.
import { expect, test } from 'vitest'
import { plainCase } from './case.ts'
import { simulate } from './simulate.ts'

const scenarios = ['any/primary-isolated', 'any/primary-power-loss']

test('a scenario that does not fit is left, and a shorter one still runs', async () => {
  const run = await simulate(plainCase('', { scenarios, budget: { stopAtMs: 300_000, expectedMs: [400_000, 1] } }))
  expect(run).toMatchObject({ exitCode: 4, results: [{ unfinished: true }, { verdict: 'pass' }] })
  expect(run.left).toHaveLength(1)
})

test.for([
  [undefined, 4],
  [{ kind: 'second-primary', phase: 'degraded', afterMs: 2000, lengthMs: 8000 }, 1],
] as const)('a scenario that overruns is stopped and healed in time: %j', async ([defect, exitCode]) => {
  const run = await simulate(plainCase('', { scenarios, defect, budget: { stopAtMs: 18_000, expectedMs: [1, 1] } }))
  expect(run).toMatchObject({ exitCode, openJournal: [] })
  expect(run.left).toHaveLength(2)
  expect(run.virtualMs).toBeLessThan(18_000 + 45_000)
})
