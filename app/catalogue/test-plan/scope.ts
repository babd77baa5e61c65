// Decides which checks a test case never asked for, among those that its target cannot run.
import type { Check } from '../../../harness/check.ts'
import { storedId } from '../../../harness/history/stored-ids.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import type { Need } from '../../../harness/target/needs.ts'
import type { Target } from '../../../harness/target/target.ts'
import { checksOn, lackingFor } from '../capabilities.ts'
import type { Case } from './schema.ts'
import { checksInAnyPhase } from '../../../harness/scenario/exemption.ts'

/** A target that has one of these asks for the checks that need it: they have no other purpose. */
const statedNeeds: Need[] = [
  'no-failback',
  'majority',
  'stored-once',
  'stored-in-order',
  'cluster-health',
  'logs',
  'lasting-login',
  'replica-records',
]

/** It is about the test host, and every run applies it. */
const probeDelay = 'hostLateMs'

/** The standard checks that decide what these cases explicitly expect. */
export function checksAskedBy(cases: readonly Case[]): string[] {
  return cases
    .flatMap(({ steps = [] }) => steps)
    .flatMap(({ wait, selfHealing, service }) => [
      ...(wait === 'healthy' || selfHealing ? [storedId('check', 'cluster-converges')] : []),
      ...(service === 'moves' ? [storedId('check', 'primary-takes-over')] : []),
    ])
}

/** None for a scenario, which asks for all its checks. */
export function checksOutOfScope(target: Target, scenario: Scenario): string[] {
  const { askedChecks, statedLimits } = scenario
  if (!askedChecks) return []
  const checks = systemOf(target).checks.filter(({ name }) => checksInAnyPhase(scenario).includes(name))
  const judged = checksOn(target, scenario)
  const applied = [probeDelay, ...checks.flatMap(({ name, bounds }) => (judged.includes(name) ? bounds : []))]
  const unapplied = Object.keys({ ...target.bounds, ...statedLimits }).filter(limit => !applied.includes(limit))
  return checks
    .filter(({ name, bounds }) => !askedChecks.includes(name) && !bounds.some(limit => unapplied.includes(limit)))
    .filter(check => isNotSetUp(check, target))
    .map(({ name }) => name)
}

/** A check that is half set up, or whose reading has failed, was meant to run. */
function isNotSetUp({ needs = [], optIn, topic }: Check, target: Target): boolean {
  // A target has `loginSteps` to read its pages, and does not ask for a test of sessions by that.
  // Nor does it ask for a comparison of copies by having replicas.
  const isAskedFor = optIn !== undefined && optIn !== 'logins' && optIn !== 'replicas'
  if (isAskedFor || needs.some(need => target.unwatched?.[need] !== undefined)) return false
  const met = needs.filter(need => lackingFor({ ...target, unwatched: {} }, { needs: [need] }) === undefined)
  return met.length < needs.length && !met.some(need => topic === 'data loss' || statedNeeds.includes(need))
}
