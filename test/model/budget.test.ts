// A time budget is kept on the model cluster, and neither hides a failure nor causes one.
import { expect, test } from 'vitest'
import { caseWith } from '../app/catalogue/test-plan/plans.ts'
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

const enable = 'do: { clientCommand: model-add maintenance }'
const resync = 'do: { clientCommand: model-work 150, expect: ok, timeout: 10min }'
const prove = 'prove: { clientCommand: model-items, only: maintenance, expect: maintenance }'
const disable = 'do: { clientCommand: model-drop maintenance }'
const budget = { stopAtMs: 60_000, expectedMs: [1] }

test.for([
  ['in an action', resync],
  ['between two actions', 'wait: 150s; wait: healthy'],
])('a case whose time ends %s goes on to the step that reverses its change', async ([, steps]) => {
  const run = await simulate(plainCase(caseWith(`${enable}; ${steps}; ${disable}`), { budget }))
  expect(run).toMatchObject({ exitCode: 0, items: [] })
})

test.for([
  ['has yet to act', `wait: 150s; ${enable}; ${resync}; ${disable}`],
  ['can be undone', `${enable}, ${prove}, undo: { clientCommand: model-drop maintenance }; wait: 150s; wait: healthy`],
])('a case that %s is stopped in time', async ([, steps = '']) => {
  const run = await simulate(plainCase(caseWith(steps), { budget }))
  expect(run).toMatchObject({ exitCode: 4, items: [], left: ['case/1'] })
  expect(run.virtualMs).toBeLessThan(budget.stopAtMs + 45_000)
})

test('Ctrl-C lets an action finish, and starts no other', async () => {
  const run = await simulate(plainCase(caseWith(`${resync}; ${enable}`), { interruptAtMs: 60_000 }))
  expect(run).toMatchObject({ exitCode: 130, items: [] })
  expect(run.events.find(event => event.type === 'scenario' && event.phase === 'end')?.t).toBeGreaterThan(150_000)
})
