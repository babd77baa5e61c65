// The runner goes on testing after an expected failure, so that it hides no other.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { markExpected } from '../../reports/verdict/expected-failures.ts'
import { planWith } from '../app/catalogue/test-plan/plans.ts'
import { plainCase } from './case.ts'
import { runPlan } from './plan-runs.ts'
import { simulate } from './simulate.ts'

const failingStep = plainCase('plans/failing/step', {
  limits: { recoveryWatch: 20_000 },
  expectedFailures: entries('case: 1', 'case: 2, step: 2', 'case: 3'),
})

function entries(...places: string[]): string {
  return places.map(place => `- { ${place}, check: scenario-steps, reason: OPS-9 }\n`).join('')
}

test('an entry does not cover the other cases of its chain, which have no result', async () => {
  const file = join(import.meta.dirname, 'plans/failing/step.yaml')
  const outcome = await runPlan(file, [{ expectedFailures: entries('case: 2, step: 2') }])
  expect(outcome).toMatchObject({ exitCode: 4, results: { 1: 'inconclusive', 2: 'fail', 3: 'not run' } })
  expect(outcome.console).toContain('no entry names cases 1, 3')
  expect(outcome.console).toMatch(/✗ .*never says \(expected\)/)
})

test.for<[string[], number]>([
  [['1'], 1],
  [['2'], 0],
])('a split brain in the second case of a chain, with entries for %j, exits %i', async ([ids, exitCode]) => {
  const plan = planWith(
    'id: 1, title: Healthy, steps: [{ wait: healthy }]',
    'id: 2, title: Isolated, continues: true, steps: [{ fault: isolate, on: primary, for: 60s }]',
  )
  const check = ['no-split-brain', 'no-automatic-failback', 'gives-up-before-takeover']
  const run = await simulate(
    plainCase(plan, {
      defect: { kind: 'second-primary', phase: 'degraded', afterMs: 15_000, lengthMs: 8000 },
      expectedFailures: JSON.stringify(ids.map(id => ({ case: id, check, reason: 'OPS-9' }))),
    }),
  )
  expect(run.exitCode).toBe(exitCode)
})

test('an expected step ends its chain, what is left is named, and no other step is excused', async () => {
  const { exitCode, scope, notChecked, events } = await simulate(failingStep)
  expect({ exitCode, ...scope }).toMatchObject({ exitCode: 0, failed: 1, undecided: 0 })
  expect(notChecked).toContain('no-data-loss')
  expect(scope.notChecked).toContainEqual(expect.objectContaining({ assertion: 'The remaining steps' }))
  const failures = [{ check: 'scenario-steps', verdict: 'fail' as const, why: '' }]
  const others = scope.expectedFailures!.map(entry => (entry.step ? { ...entry, step: 1 } : entry))
  expect(
    markExpected(
      failures,
      others,
      events,
      events.filter(event => event.type === 'verdict'),
    ),
  ).toEqual(failures)
})

test('a listed step that passes is reported as such, although the next one fails', async () => {
  const expectedFailures = '- { case: 2, step: 1, check: scenario-steps, reason: OPS-9 }'
  const run = await simulate({ ...failingStep, expectedFailures })
  expect(run).toMatchObject({ exitCode: 1, scope: { expectedFailures: [{ step: 1, result: 'passed' }] } })
})

test('a write that is lost after the expected step fails the run', async () => {
  const defect = { kind: 'loses-a-write', phase: 'recovered', afterMs: 10_000 } as const
  const { exitCode, reasons } = await simulate({ ...failingStep, defect })
  expect({ exitCode, topic: reasons[0]?.topic }).toEqual({ exitCode: 1, topic: 'data loss' })
})

test('an expected split brain does not end its scenario', async () => {
  const scenario = 'any/primary-isolated'
  const check = ['no-split-brain', 'no-automatic-failback', 'gives-up-before-takeover']
  const { exitCode, results } = await simulate(
    plainCase(scenario, {
      defect: { kind: 'second-primary', phase: 'degraded', afterMs: 15_000, lengthMs: 8000 },
      expectedFailures: JSON.stringify([{ scenario, check, reason: 'OPS-9' }]),
    }),
  )
  expect([exitCode, results[0]?.verdict, results[0]?.endedEarly]).toEqual([0, 'fail', undefined])
})

const killed = 'any/primary-services-killed'
const outageChecks = ['outage-within-limit', 'write-stall-within-limit']

/** Only the heal ends the outage. */
function withoutFailover(scenario: string, check: string[], limits = {}) {
  const defect = { kind: 'never-fails-over', phase: 'failing-over', afterMs: 0 } as const
  const expectedFailures = JSON.stringify([{ scenario, check, reason: 'OPS-9' }])
  return simulate(plainCase(scenario, { defect, limits, expectedFailures }))
}

test('an expected outage with a long limit does not end its scenario', async () => {
  const { exitCode, results, notChecked } = await withoutFailover(killed, outageChecks)
  expect([exitCode, results[0]?.verdict, results[0]?.endedEarly]).toEqual([0, 'fail', undefined])
  expect(notChecked).not.toContain('no-data-loss')
})

test('after an expected write stall, the fault is kept until the outage of reads has a verdict too', async () => {
  const { exitCode, results } = await withoutFailover(killed, ['write-stall-within-limit'], {
    writeStall: 20_000,
    outage: 120_000,
  })
  expect(exitCode).toBe(1)
  expect(results[0]?.checks).toContainEqual(expect.objectContaining({ name: 'outage-within-limit', outcome: 'fail' }))
})

test('a step that needs the service does not wait for an expected outage a second time', async () => {
  const { exitCode, events } = await withoutFailover('any/disk-stall', outageChecks, { outage: 600_000 })
  expect(exitCode).toBe(0)
  expect(events.find(event => event.type === 'fault' && event.phase === 'healed')?.t).toBeLessThan(700_000)
})

test("a shorter wait after an expected outage does not pass the fault's deadline", async () => {
  const scenario = join(import.meta.dirname, 'scenarios/wait-after-hold.ts')
  const { exitCode, events } = await withoutFailover(scenario, outageChecks, { outage: 600_000 })
  expect(events.find(event => event.type === 'fault' && event.phase === 'healed')?.t).toBeLessThan(700_000)
  expect(exitCode).toBe(0)
})
