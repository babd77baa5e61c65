// A plan that is run in several commands gets the result of one run, and resuming forgives nothing that the cluster did.
import { expect, test } from 'vitest'
import { changeTable } from '../../reports/acceptance/remaining-changes.ts'
import { planWith } from '../app/catalogue/test-plan/plans.ts'
import { acceptanceOf, outputsOf, runPlan, type Command } from './plan-runs.ts'

const account = 'demo-$HAYWIRE_UNIQUE'
const listed = (condition: string): string => `{ check: { clientCommand: model-items, ${condition} } }`
const acting = (command: string): string => `{ do: { clientCommand: model-${command}, expect: ok } }`
const caseOf = (id: number, ...steps: string[]): string => `id: ${id}, title: Case, steps: [${steps.join(', ')}]`

/** The budget has room for only the first `number` of the cases that are left. */
const only = (number: number): Command => ({ budget: { stopAtMs: 3_600_000, expectedMs: [1, 1, 1].fill(1e9, number) } })

const oneByOne = [only(1), only(1), only(1)]
const [kept, dropped] = [listed('expect: Items'), acting(`drop ${account}`)]

test.for<[string, string, string, Command[], string]>([
  ['nothing deletes', kept, 'absent', oneByOne, 'fail'],
  ['is kept', kept, 'expect', oneByOne, 'pass'],
  ['a case that was not chosen loses', dropped, 'expect', [{ cases: ['3'] }], 'fail'],
])('a check of test data that %s has the result of one whole run', async ([, second, key, commands, result]) => {
  const last = listed(`${key}: ${account}`)
  const plan = planWith(caseOf(1, acting(`add ${account}`)), caseOf(2, second), caseOf(3, last))
  const expected = { exitCode: result === 'pass' ? 0 : 1, results: { 1: 'pass', 2: 'pass', 3: result } }
  expect([await runPlan(plan, [{}]), await runPlan(plan, commands)]).toMatchObject([expected, expected])
})

test('a case that is repeated gets new test data, and so does the case that checks it', async () => {
  const plan = planWith(caseOf(1, acting(`add ${account}`), '{ wait: 60s }'), caseOf(2, listed(`expect: ${account}`)))
  expect(await runPlan(plan, [{ interruptAtMs: 40_000 }, {}])).toMatchObject({ exitCode: 0 })
})

test('what --strict refuses in one run stays refused', async () => {
  const plan = planWith('id: 1, scenario: any/primary-graceful-stop', caseOf(2, listed('expect: Items')))
  const outcome = await runPlan(plan, [{ cases: ['1'] }, {}], { strict: true, client: 'none' })
  expect(outcome).toMatchObject({ exitCode: 4, results: { 1: 'pass', 2: 'pass' } })
  expect(outcome.console).toContain('--strict requires that nothing is skipped')
})

test('a failure counts again once its entry is removed', async () => {
  const plan = planWith(caseOf(1, listed('expect: fan')))
  const expectedFailures = '- { case: 1, check: scenario-steps, reason: OPS-12 }'
  expect(await runPlan(plan, [{ expectedFailures }, {}])).toMatchObject({ exitCode: 1 })
})

const replication = caseOf(1, listed(`expect: 'Replication: Active'`))
const intermittent = [{ items: ['Replication: Active (degraded)'] }, { items: ['Replication: Active'] }]

test('an unclear answer is a reservation in every output, although the case then passes', async () => {
  const outcome = await runPlan(planWith(replication), intermittent)
  expect(outcome).toMatchObject({ exitCode: 0, results: { 1: 'pass' } })
  for (const text of await outputsOf(outcome)) expect(text).toMatch(/cluster may be the cause: .*degraded/)
  expect((await acceptanceOf(outcome)).verdict).toMatchObject({
    decision: 'accepted with reservations',
    findings: [{ kind: 'unexplained attempt' }],
  })
})

test('with --strict, a later pass does not replace an unclear answer', async () => {
  const outcome = await runPlan(planWith(replication), intermittent, { strict: true })
  expect(outcome).toMatchObject({ exitCode: 4, results: { 1: 'inconclusive' } })
})

test.for<[string, Command]>([
  ['Ctrl-C', { interruptAtMs: 40_000 }],
  ['the budget', { budget: { stopAtMs: 40_000, expectedMs: [1] } }],
])('an attempt that %s has ended is forgiven', async ([, first]) => {
  const outcome = await runPlan(planWith(caseOf(1, '{ wait: 60s }', listed('expect: Items'))), [first, {}])
  expect([outcome.exitCode, (await acceptanceOf(outcome)).verdict.decision]).toEqual([0, 'accepted'])
})

const known = { expectedFailures: '- { case: 1, step: 2, check: scenario-steps, reason: OPS-12 }' }

test.for<[string, Command[]]>([
  ['an expected failure', [known, known]],
  ['a later pass', [{ items: ['Fan: running (degraded)'] }, { items: ['Fan: running'] }]],
])('%s hides no remaining change', async ([, commands]) => {
  const steps = [acting('add alarms-off'), listed(`expect: 'Fan: running'`), acting('drop alarms-off')]
  const outcome = await runPlan(planWith(caseOf(1, ...steps)), commands)
  expect(outcome.exitCode).toBe(0)
  for (const text of await outputsOf(outcome)) expect(text).toMatch(/1 step 1: .*alarms-off.* has no undo/)
  expect(changeTable(await acceptanceOf(outcome)).rows).toHaveLength(1)
})
