// A node is taken away only if its return can be seen, and a run is healed only once the node is back.
import { expect, test } from 'vitest'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { plainCase, type Case } from './case.ts'
import { ModelCluster } from './cluster/cluster.ts'
import { replace } from './rig/replace.ts'
import { targetOf } from './rig/target.ts'
import { simulate } from './simulate.ts'

const stop = 'any/primary-graceful-stop'
const staysDown = { kind: 'never-rejoins', phase: 'rejoining', afterMs: 0 } as const
const limits = { outage: 30_000, recoveryWatch: 2000 }

test.for<[string, Partial<Case>, number, string[]]>([
  ['returns', {}, 130, []],
  ['returns late', { defect: { ...staysDown, lengthMs: 60_000 } }, 130, []],
  ['stays down', { defect: staysDown }, 5, ['the return of n1']],
])('after Ctrl-C, a node that %s', async ([, changes, exitCode, openJournal]) => {
  const run = await simulate(plainCase(stop, { limits, interruptAtMs: 15_000, ...changes }))
  expect(run).toMatchObject({ exitCode, openJournal })
  expect(run.results[0]?.why).toContain(exitCode === 5 ? '`healthCheck` on n1' : 'every fault was healed')
})

test('a finished run fails if the node stays down, and takes no other node away', async () => {
  using _ = replace(ModelCluster.prototype, { beginScenario: () => undefined })
  const run = await simulate(
    plainCase(stop, { scenarios: [stop, 'any/primary-power-loss'], limits, defect: staysDown }),
  )
  expect(run).toMatchObject({ exitCode: 1, openJournal: [], results: [{ verdict: 'fail' }, { verdict: 'unfit' }] })
  expect(run.events.filter(event => event.type === 'fault' && event.phase === 'requested')).toHaveLength(1)
})

test('without a health check, no fault is injected', async () => {
  const given = plainCase(stop, { limits })
  const whole = targetOf(given) as GenericTarget
  const target = { ...whole, onNodes: { ...whole.onNodes, whole: undefined } }
  const { results, events, exitCode } = await simulate(given, { target })
  expect(results).toMatchObject([
    { verdict: 'skipped', why: 'the target model cannot show that a node returns (add `onNodes.healthCheck`)' },
  ])
  expect(events.filter(({ type }) => type === 'fault')).toEqual([])
  expect(exitCode).not.toBe(0)
})
