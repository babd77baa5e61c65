// A replica that a check selected before the fault must be listed again after the recovery, whichever node it is by then.
import { expect, test } from 'vitest'
import { namedCheck } from '../../harness/sources/keys.ts'
import { fileWith } from '../app/catalogue/test-plan/plans.ts'
import { plainCase } from './case.ts'
import { targetOf } from './rig/target.ts'
import { simulate } from './simulate.ts'

const replicas = (manner, keys = {}) => ({
  command: `model-replicas ${manner}`,
  cell: { column: 'State' },
  ...(!keys.noneOf && { equals: 'streaming' }),
  ...keys,
})
const [fault, heal] = [{ fault: 'power-off', on: 'primary', as: 'old' }, { heal: 'old' }]

async function run(steps, checks) {
  const plan = { plan: 'Replicas', cases: [{ id: 1, title: 'Failover', steps }] }
  const limits = { outage: 30_000, recoveryWatch: 2000, statusLag: 3000 }
  const given = plainCase(fileWith(JSON.stringify(plan), 'plan.yaml'), { limits, client: 'none' })
  const { verdict, events } = await simulate(given, { target: { ...targetOf(given), checks } })
  return [verdict, JSON.stringify(events.filter(({ type }) => type === 'step')).includes('selected 2 values')]
}

test.for([
  ['whole', {}, 'pass', false],
  ['forgetful', {}, 'fail', true],
  ['forgetful', { when: 'after' }, 'fail', true],
  ['forgetful', { noneOf: 'stopped' }, 'inconclusive', true],
  ['forgetful', { count: 'at least 1' }, 'pass', false],
])("the target's check on a %s list with %j: %s", async ([manner, keys, ...expected]) => {
  const checks = { replicas: namedCheck.parse(replicas(manner, { on: 'primary', ...keys })) }
  expect(await run([fault, heal], checks)).toEqual(expected)
})

test.for([
  ['whole', {}, 'pass', false],
  ['forgetful', {}, 'fail', true],
  ['forgetful', { within: '20s', since: 'heal' }, 'fail', true],
])('a repeated step on a %s list with %j: %s', async ([manner, timing, ...expected]) => {
  const step = { check: replicas(manner), on: 'primary' }
  expect(await run([step, fault, step, heal, { ...step, ...timing }])).toEqual(expected)
})
