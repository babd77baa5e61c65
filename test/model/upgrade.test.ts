// The final heal rolls back the upgrades that a scenario has left. That is no failure, and excuses no earlier one.
import { expect, test } from 'vitest'
import { plainCase, type Case } from './case.ts'
import { simulate } from './simulate.ts'

test.for<[Case['defect'], string[]]>([
  [undefined, []],
  [{ kind: 'fails-back', phase: 'recovered', afterMs: 0 }, ['no-automatic-failback']],
])('with the defect %o, these checks fail: %o', async ([defect, expected]) => {
  const scenario = defect ? 'any/power-loss-during-upgrade' : `${import.meta.dirname}/scenarios/no-rollback.ts`
  const { verdict, results } = await simulate(plainCase(scenario, { topology: 'pair', endpoints: 'per-node', defect }))
  expect(results[0]?.checks.flatMap(({ name, outcome }) => (outcome === 'fail' ? name : []))).toEqual(expected)
  expect(verdict).toBe(defect ? 'fail' : 'pass')
})

test('an upgraded node of an active-active cluster may restart once more to rejoin', async () => {
  const plain = plainCase('any/upgrade', { topology: 'active-active' })
  const noise = { ...plain.noise, restartsToRejoin: true }
  expect((await simulate({ ...plain, noise, timing: { ...plain.timing, rejoinMs: 500 } })).verdict).toBe('pass')
})

test('an upgrade that has ended excuses no outage of another node', async () => {
  const given = plainCase('any/power-loss-during-upgrade', {
    topology: 'active-active',
    endpoints: 'per-node',
    timing: { failoverMs: 1400, demotionMs: 700, bootMs: 25_000, rejoinMs: 1000 },
    limits: { outage: 12_400, demotion: 11_700, convergence: 37_000 },
    noise: { statusMs: 1000, jitterMs: 20, flickers: true, reconnects: true, restartsToRejoin: false },
    seed: 9603,
    defect: { kind: 'bystander-stops-serving', phase: 'recovered', node: 2, afterMs: 15_750, lengthMs: 9000 },
  })
  expect((await simulate(given)).verdict).toBe('fail')
})
