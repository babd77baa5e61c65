// A reboot is judged rightly whether or not the node is back before another one takes over.
import { expect, test } from 'vitest'
import { plainCase, plainTiming, type Case } from './case.ts'
import { simulate } from './simulate.ts'

const quick = { ...plainTiming, failoverMs: 25_000 }
const slow = { ...plainTiming, bootMs: 45_000 }

test.for<[string, string, Partial<Case>, string, string?]>([
  ['primary', 'without a failover', { timing: quick }, 'pass'],
  ['watched', 'with a failover', { timing: slow }, 'pass'],
  [
    'primary',
    'no failover within a limit for writes',
    { timing: { ...slow, failoverMs: 90_000 }, endpoints: 'per-node', limits: { writeStall: 60_000 } },
    'pass',
  ],
  [
    'primary',
    'no failover, just over the limit for writes',
    { timing: { ...slow, failoverMs: 90_000 }, endpoints: 'per-node', limits: { writeStall: 40_000 } },
    'fail',
    'write-stall-within-limit',
  ],
  ['moves', 'without a failover', { timing: quick, limits: { outage: 30_000 } }, 'fail', 'primary-takes-over'],
])('%s, %s', async ([plan, , changes, expected, check]) => {
  const { verdict, results } = await simulate(plainCase(`plans/reboot/${plan}`, changes))
  const decisive = results[0]?.checks.flatMap(({ name, outcome }) => (outcome === expected ? name : []))
  expect(verdict).toBe(expected)
  expect(decisive).toContain(check ?? 'cluster-converges')
})
