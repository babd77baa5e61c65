// Two nodes that claim the primary role are judged by what they can do, and the verdict says what it rests on.
import { expect, test } from 'vitest'
import { plainCase, type Case } from './case.ts'
import { simulate } from './simulate.ts'

const stale: Partial<Case> = { claims: 'refusing', guarantees: ['no-automatic-failback'] }
const beside = (kind: 'deposed-primary-commits' | 'deposed-primary-keeps-the-vip'): Partial<Case> => ({
  ...stale,
  defect: { kind, phase: 'degraded', afterMs: 0 },
})

async function resultOf(changes: Partial<Case>, scenario = 'any/primary-partitioned') {
  const { verdict, results, scope } = await simulate(plainCase(scenario, changes))
  const reasons = results[0]!.checks.filter(({ outcome }) => outcome === 'fail' || outcome === 'unknown')
  return { verdict, notes: scope.caveats, ...Object.fromEntries(reasons.map(({ name, message }) => [name, message])) }
}

test.each(['refusing', 'blocking', 'read-only-successor'] as const)('a stale claim passes: %s', async claims => {
  expect(await resultOf({ ...stale, claims })).toEqual({
    verdict: 'pass',
    notes: expect.arrayContaining([
      expect.stringMatching(/^n1 still claimed to be primary for 3\d(\.\d+)? s beside n\d/),
    ]),
  })
})

test.each<[string, Partial<Case>, string, string]>([
  ['commits', beside('deposed-primary-commits'), 'no-split-brain', 'both acknowledged writes'],
  ['keeps the VIP', beside('deposed-primary-keeps-the-vip'), 'no-split-brain', 'both held the address 192.0.2.50'],
  [
    'commits within the allowed overlap',
    { ...beside('deposed-primary-commits'), limits: { leaderOverlap: 120_000 } },
    'no-split-brain',
    'both acknowledged writes',
  ],
  ['may not overlap', { ...stale, limits: { leaderOverlap: 0 } }, 'no-split-brain', 'the limit for an overlap is 0'],
  ['must step down in time', { ...stale, limits: { demotion: 10_000 } }, 'demotion-before-takeover', 'within 10 s'],
  ['needs a quorum', { claims: 'refusing' }, 'no-primary-without-quorum', 'n1 held the service'],
])('a deposed primary fails if it %s', async (_, changes, check, reason) => {
  expect(await resultOf(changes)).toMatchObject({ verdict: 'fail', [check]: expect.stringContaining(reason) })
})

test.each<[string, Partial<Case>, string, string?]>([
  ['there is no workload', { client: 'none' }, 'add a `workload`, or state `limits.leaderOverlap`'],
  ['the client ignores the address', { client: 'finds-the-primary' }, 'make `write` connect to `$HAYWIRE_ADDRESSES`'],
  ['clients cannot reach the node', {}, 'To settle it, state `limits.leaderOverlap`', 'any/primary-isolated'],
])('claims alone are inconclusive if %s', async (_, changes, edit, scenario) => {
  const result = await resultOf({ ...stale, ...changes }, scenario)
  expect(result).toMatchObject({ verdict: 'inconclusive', 'no-split-brain': expect.stringContaining(edit) })
  expect(result).toMatchObject({ 'no-split-brain': expect.stringContaining('all that Haywire knows') })
})

test('claims that the target forbids fail without advice on how to settle them', async () => {
  expect(await resultOf({ ...stale, client: 'finds-the-primary', limits: { leaderOverlap: 0 } })).toMatchObject({
    verdict: 'fail',
    'no-split-brain': expect.stringMatching(/all that Haywire knows(?!.*To settle it)/),
  })
})

test('a claim that begins after the recovery is not stale', async () => {
  const defect = { kind: 'second-primary', phase: 'recovered', afterMs: 8000, lengthMs: 8000 } as const
  expect(await resultOf({ topology: 'witness', defect })).toMatchObject({
    verdict: 'fail',
    'no-split-brain': expect.stringContaining('had not lost the role'),
  })
})

test.each<[string, string, Case['defect']]>([
  ['gives up again', 'any/noisy-neighbour', { kind: 'second-primary', phase: 'degraded', afterMs: 10_000 }],
  ['had stepped down', 'any/bond-lost', { kind: 'promotes-itself-in-partition', phase: 'degraded', afterMs: 7000 }],
])('a second primary fails if it %s', async (_, scenario, defect) => {
  const { results } = await simulate(plainCase(scenario, { defect }))
  expect(results[0]!.checks).toContainEqual(expect.objectContaining({ name: 'no-split-brain', outcome: 'fail' }))
})

test('a pair passes if its primary keeps the role', async () => {
  expect(await resultOf({ topology: 'pair', limits: { outage: 20_000 } })).toMatchObject({ verdict: 'pass' })
})

test("a pair fails if its standby takes the role after a minute's thought", async () => {
  const defect = { kind: 'promotes-itself-in-partition', phase: 'degraded', afterMs: 60_000 } as const
  expect(await resultOf({ topology: 'pair', defect })).toMatchObject({ verdict: 'fail' })
})
