// Cases in which a person may disturb the cluster, and preconditions.
import { assert, expect, test } from 'vitest'
import { asksFor, checksOn, unseenOn } from '../../../../app/catalogue/capabilities.ts'
import { needingPerson } from '../../../../app/catalogue/needs-person.ts'
import { loadTestPlan } from '../../../../app/catalogue/test-plan/load.ts'
import { storedId } from '../../../../harness/history/stored-ids.ts'
import { lab, planWith } from './plans.ts'

const manual = 'steps: [{ manual: Power a off }]'

test('only its steps decide a case by hand, and the other checks are named', async () => {
  const [byHand, watched] = await loadTestPlan(
    planWith(`id: 1, title: A, byHand: true, ${manual}`, `id: 2, title: A, ${manual}`),
    lab,
  )
  assert(byHand && watched)
  const splitBrain = storedId('check', 'no-split-brain')
  expect(checksOn(lab, watched)).toContain(splitBrain)
  expect(checksOn(lab, byHand)).toEqual([])
  expect(unseenOn(lab, byHand).get(splitBrain)).toContain('done by hand')
  expect(asksFor(byHand, 'workload')).toBe(false)
  expect(new Set(byHand.testPlan?.event.cases.map(({ digest }) => digest)).size).toBe(2)
})

test.for([
  ['steps: [{ manual: Look }, { fault: power-off, on: a }]', 'a case with a `fault` needs the standard checks'],
  ['steps: [{ check: status }]', 'the case has no manual step'],
  [`limits: { outage: 5s }, ${manual}`, 'no check would apply the `limits`'],
  [`continues: true, ${manual}`, 'must be the same as in case 1'],
])('byHand is refused with %s', async ([keys, message]) => {
  const plan = planWith(`id: 1, title: A, ${manual}`, `id: 2, title: B, byHand: true, ${keys}`)
  await expect(loadTestPlan(plan, lab)).rejects.toThrow(message)
})

test('preconditions are recorded, and do not make an automated case wait for a person', async () => {
  const scenarios = await loadTestPlan(
    planWith('id: 1, title: A, preconditions: Licensed, steps: [{ check: status }]'),
    lab,
  )
  expect(scenarios[0]?.testPlan?.event.cases[0]?.preconditions).toBe('Licensed')
  expect(await needingPerson(lab, scenarios)).toEqual([])
})
