// A fault lasts until the cluster has ended the outage by itself, and has been watched from the failover on.
import { expect, test } from 'vitest'
import { plainCase, plainTiming, type Case } from './case.ts'
import { simulate } from './simulate.ts'

const [powerLoss, killed] = ['any/primary-power-loss', 'any/primary-services-killed']
const neverFailsOver = { kind: 'never-fails-over', phase: 'failing-over', afterMs: 0 } as const
const limits = { recoveryWatch: 5000 }

/** With the time for which each fault was kept after its failover, rounded to 10 s. */
async function run(scenarios: string[], { failoverMs = 10_000, ...changes }: Partial<Case> & { failoverMs?: number }) {
  const timing = { ...plainTiming, failoverMs }
  const { events, results } = await simulate(plainCase('', { scenarios, timing, limits, ...changes }))
  const faults = events.filter(event => event.type === 'fault')
  const watched = faults
    .filter(({ phase, effect }) => phase === 'requested' && effect !== 'unharmed')
    .map(({ id, t }) => faults.find(one => one.id === id && one.phase === 'healed')!.t - t - failoverMs)
    .map(ms => Math.round(Math.abs(ms) / 10_000) * 10)
  return { watched, results }
}

test.for<[string, string[], Parameters<typeof run>[1], number[]]>([
  ['in full each time', [powerLoss, 'plans/power-loss'], {}, [30, 30]],
  ['in full each time without any hold', ['any/repeated-power-loss'], { topology: 'pair' }, [30, 30]],
  ['in full after a slow failover', ['any/primary-partitioned'], { failoverMs: 45_000 }, [30]],
  ['only for the length that a plan states', ['plans/timed/power-loss'], { failoverMs: 30_000 }, [10]],
  ['after a failover of 5 minutes', [killed], { failoverMs: 300_000 }, [30]],
])('the degraded cluster is watched %s', async ([, scenarios, changes, expected]) => {
  const { watched, results } = await run(scenarios, changes)
  expect(watched).toEqual(expected)
  expect(results.filter(({ verdict }) => verdict !== 'pass')).toEqual([])
})

test.for<[string, string, Partial<Case>]>([
  ['outage-within-limit', killed, { limits: { outage: 60_000 }, defect: neverFailsOver }],
  [
    'standbys-follow-the-primary',
    powerLoss,
    { limits: { convergence: 50_000 }, defect: { kind: 'standby-follows-nobody', phase: 'degraded', afterMs: 0 } },
  ],
])('a fault is kept until %s has failed', async ([check, scenario, changes]) => {
  const { watched, results } = await run([scenario], changes)
  expect(watched).toEqual([60])
  expect(results[0]?.checks).toContainEqual(expect.objectContaining({ name: check, outcome: 'fail' }))
})

test('a missed limit for writes ends a scenario whose next step would wait ten minutes', async () => {
  const { watched, results } = await run([killed], { limits: { writeStall: 30_000 }, defect: neverFailsOver })
  expect(watched).toEqual([30])
  expect(results[0]?.checks).toContainEqual(
    expect.objectContaining({ name: 'write-stall-within-limit', outcome: 'fail' }),
  )
})

test.for<[string, Case['defect'], string]>([
  ['plans/timed/brief-isolation', undefined, 'pass'],
  ['plans/timed/brief-isolation', { kind: 'second-outage', phase: 'degraded', afterMs: 8000 }, 'fail'],
  ['plans/timed/brief-isolation', { kind: 'second-outage', phase: 'degraded', afterMs: 8000, lengthMs: 6000 }, 'fail'],
  ['plans/timed/brief-stop', undefined, 'pass'],
  ['plans/timed/brief-stop', { kind: 'second-outage', phase: 'degraded', afterMs: 8000 }, 'fail'],
  ['plans/timed/brief-stop', neverFailsOver, 'inconclusive'],
  ['plans/timed/brief-power-loss', undefined, 'pass'],
  ['plans/timed/brief-power-loss', neverFailsOver, 'inconclusive'],
  ['any/repeated-isolation', { kind: 'promotes-itself-in-partition', phase: 'degraded', afterMs: 20_000 }, 'fail'],
])('the short hold of %s, with the defect %o: %s', async ([scenario, defect, verdict]) => {
  const { results } = await run([scenario], { defect })
  expect(results[0]?.verdict).toBe(verdict)
})

test.for([
  ['short-hold', 'fail'],
  ['no-heal', 'fail'],
  ['short-deadline', 'inconclusive'],
])("a user's scenario %s does not pass a late split brain", async ([name, verdict]) => {
  const defect = { kind: 'promotes-itself-in-partition', phase: 'degraded', afterMs: 25_000 } as const
  const { results } = await run([`${import.meta.dirname}/scenarios/${name}.ts`], { defect, failoverMs: 25_000 })
  expect(results[0]?.verdict).toBe(verdict)
})
