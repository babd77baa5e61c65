// Ends a scenario at a failure that no later evidence can excuse. Healing, evidence and the read-back follow as usual.
import { setTimeout as pause } from 'node:timers/promises'
import type { ScenarioView } from '../../harness/check.ts'
import { evidenceOf } from '../../harness/checks/analysis/evidence.ts'
import { faultsOf } from '../../harness/checks/analysis/faults.ts'
import { phaseAt } from '../../harness/checks/analysis/phases.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { judgeScenario, checksOf } from '../../harness/systems/checks.ts'
import { longestMs } from '../../harness/time/duration.ts'
import type { LiveView } from './live-view.ts'
import { Foregone } from './stop-early.ts'
import type { ExpectedFailure } from '../../harness/history/history.ts'

/** Late samples arrive meanwhile, and two primaries accept the writes that the read-back will miss. */
const confirmedAfterMs = 5000

export interface Decisive {
  /** the checks that judge the scenario */
  checks: readonly string[]
  /** those that a planted defect is meant to fail: its run goes on until they have */
  expected?: readonly string[] | undefined
  /** The expected failures. They usually do not end a scenario, so that the rest of it is still tested. */
  excused?: ExpectedFailure[] | undefined
  /** A scenario that dismantles the cluster is never ended halfway, because no heal would rebuild it. */
  destroys?: Scenario['destroys']
  /** The final heal may roll an upgrade back and so move the primary, but is recorded only when it has finished. */
  isHealing?: boolean
}

/** Resolves once an invariant is broken, and still is a little later. */
export async function brokenInvariant(live: LiveView, decisive: Decisive, signal: AbortSignal): Promise<Foregone> {
  const failureIn = (view: ScenarioView): Foregone | undefined => failureAmong(invariantsIn(view), view, decisive)
  await live.until(view => failureIn(view) !== undefined, { capMs: longestMs, cpuShare: 0.02, signal })
  await pause(confirmedAfterMs, undefined, { signal })
  return failureIn(live.read()) ?? brokenInvariant(live, decisive, signal)
}

function invariantsIn(view: ScenarioView): string[] {
  return checksOf(view).flatMap(check => (check.failureIsFinal?.(view.bounds) === 'at-once' ? check.name : []))
}

/** Why a cluster that has recovered needs no further fault, if it has failed already. */
export function failureSoFar(view: ScenarioView, decisive: Decisive): Foregone | undefined {
  if (phaseAt(view, Infinity).name !== 'recovered') return undefined
  const asserted = evidenceOf(view).steps.flatMap(({ outcome, check = [] }) => (outcome === 'fail' ? check : []))
  const final = checksOf(view).flatMap(check => (check.failureIsFinal ? check.name : []))
  return failureAmong([...final, ...asserted], view, decisive)
}

function failureAmong(names: string[], view: ScenarioView, decisive: Decisive): Foregone | undefined {
  const { checks, expected = [], destroys, isHealing } = decisive
  if (destroys || isHealing) return undefined
  // A fault that is aborted while it is being injected would never be proven.
  if (faultsOf(view).some(({ phases }) => phases.proven === undefined)) return undefined
  const judged = checks.filter(check => names.includes(check))
  const failed = judgeScenario(view, judged).flatMap(({ check, verdict }) => (verdict === 'fail' ? check : []))
  const isAwaited = expected.some(check => checks.includes(check) && !failed.includes(check))
  const first = failed.find(name => !isExcused(name, decisive))
  return first === undefined || isAwaited ? undefined : Foregone.by(first)
}

export function isExcused(name: string, { excused = [] }: Pick<Decisive, 'excused'>): boolean {
  return excused.some(({ check }) => check === name)
}
