// No scenario leaves out an invariant or a rule of the recovered phase without saying when and why.
import { expect, test } from 'vitest'
import { unseenOn } from '../../../app/catalogue/capabilities.ts'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { perSystem } from '../../../app/catalogue/per-system.ts'
import { printPlan } from './print-plan.ts'
import { previewOf } from '../../../app/catalogue/preview/preview.ts'
import { scenario } from '../../../harness/api/index.ts'
import { ssmScenario } from '../../../harness/compat/scenarios/ssm.ts'
import { displayId } from '../../../harness/history/stored-ids.ts'
import { disruptionValues } from '../../../harness/scenario/disruption.ts'
import { checksInAnyPhase, reasons } from '../../../harness/scenario/exemption.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import { targetFor } from './target-for.ts'

const invariants = ['no-split-brain', 'business-vms-run-once', 'no-data-loss', 'content-is-intact', 'no-log-errors']
const afterRecovery = [
  'cluster-converges',
  'consistent-status',
  'console-answers-in-time',
  'endpoints-are-served',
  'no-automatic-failback',
  'no-leaked-state',
  'no-needless-restarts',
  'no-recovery-outage',
  'no-sporadic-read-errors',
  'no-sporadic-write-errors',
  'replication-runs-from-active-to-standby',
  'same-output-after-recovery',
  'service-responds',
]
const all = await catalogue()
const body = async () => undefined

const plain = id => displayId('check', id)
const requiredOf = one =>
  systemOf(one)
    .checks.flatMap(({ name, optIn }) => (optIn ? [] : plain(name)))
    .filter(id => [...invariants, ...afterRecovery].includes(id))

test.for(all)('the dry run of $id on $system has each required check, or a reason', async one => {
  const { scenarios } = await previewOf(targetFor(one), [one], {})
  const [{ skipped, checks, notChecked, exemptions }] = scenarios
  const excused = exemptions.filter(({ why }) => one.destroys || [reasons.noFault, reasons.noWorkload].includes(why))
  const stated = [...checks, ...notChecked.flatMap(group => group.checks), ...excused.map(({ check }) => check)]
  expect(skipped).toBeUndefined()
  expect(requiredOf(one).filter(id => !stated.includes(id))).toEqual([])
  expect(exemptions.filter(each => invariants.includes(each.check) && !excused.includes(each))).toEqual([])
  expect(exemptions.map(({ why }) => why)).not.toContain(reasons.unstated)
})

test('only a teardown excuses two primaries', () => {
  const excusing = all.flatMap(({ id, exemptions }) =>
    exemptions.flatMap(({ check, during }) => (plain(check) === 'no-split-brain' ? `${id} ${during}` : [])),
  )
  expect(excusing).toEqual(['ssm/deploy preparation', 'ssm/failover-during-teardown scenario', 'ssm/teardown scenario'])
})

test('each disruption that a scenario or a test case can have gets all required checks', () => {
  const { failure, affects } = disruptionValues
  const single = failure.flatMap(failure => affects.map(affects => ({ failure, affects })))
  for (const disruption of [...single, [{ failure: 'degraded' }, { failure: 'disk-full' }]])
    for (const one of perSystem(scenario({ title: 'x', disruption }, body), 'x').filter(({ destroys }) => !destroys))
      expect([...checksInAnyPhase(one), ...(one.checksNeedingFault ?? [])].map(plain)).toEqual(
        expect.arrayContaining(requiredOf(one)),
      )
})

test('a deprecated builder keeps its checks, and what it omits is named', () => {
  const [old] = perSystem(ssmScenario('ssm/old', { title: 'Old', needs: [], checks: [] }, body), 'old')
  expect([...unseenOn(targetFor(old), old)]).toEqual([['one-active-at-a-time', reasons.unstated]])
  expect(old.exemptions).toContainEqual({ check: 'cluster-converges', during: 'scenario', why: reasons.unstated })
})

test('the plan gives the phase and the reason', async () => {
  const one = all.find(({ id }) => id === 'ssm/hang-of-corosync')
  const lines = []
  await printPlan(targetFor(one), [one], line => lines.push(line), {})
  expect(lines.filter(line => line.startsWith('exempt'))).toEqual([
    'exempt: consistent-status, from each fault until the recovery, ' +
      'because a server may show an outdated status while its software is down',
  ])
})
