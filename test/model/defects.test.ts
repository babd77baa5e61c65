// Each defect of the model fails by a check that is about it, and stricter terms do not make it pass.
import { expect, test } from 'vitest'
import { judged } from '../mutations/recording.ts'
import { plainCase } from './case.ts'
import { defects } from './cluster/defects.ts'
import { simulate } from './simulate.ts'
import { knownCases } from './truth/known-cases.ts'
import { examine } from './truth/properties.ts'
import { examineFirst } from './truth/sample.ts'

const fails = { outcome: 'right', why: expect.stringContaining('): fail (') }

test.each(Object.keys(defects))('the defect %s fails', async kind => {
  // Without limits, Haywire waits ten minutes for a cluster that is stuck.
  expect(await examineFirst(({ defect, limits }) => defect?.kind === kind && 'convergence' in limits)).toMatchObject(
    fails,
  )
})

test.each(Object.entries(knownCases))('the run fails if %s', async (_, given) => {
  expect(await examine(given, false)).toMatchObject(fails)
})

test.each(['second-outage', 'second-primary'] as const)('tighter limits do not let a %s pass', async kind => {
  const given = plainCase('any/primary-isolated', {
    limits: { outage: 30_000, convergence: 30_000 },
    defect: { kind, phase: 'degraded', afterMs: 15_000, lengthMs: 8000 },
  })
  expect(await examine(given, true)).toMatchObject({ ...fails, runs: 2 })
})

test('slow reads between two faults fail a check that is exempt during them', async () => {
  const { events } = await simulate(plainCase('any/clock-jump'))
  const healed = events.find(event => event.type === 'fault' && event.phase === 'healed')!.t
  const slowed = events.map(event =>
    event.type === 'sample' && event.probe === 'db-command' && event.t > healed + 3000 && event.t < healed + 18_000
      ? { ...event, tookMs: 2000 }
      : event,
  )
  expect(judged(slowed)).toEqual({ verdict: 'fail', notPassed: [expect.stringContaining('about as fast as before')] })
})
