// Pairs a login or call that was opened before the first fault with its state after the recovery.
import type { ScenarioView } from '../../check.ts'
import type { HeldOperation } from '../../workload/held.ts'
import { finding, type Finding } from './findings.ts'
import { operationsOf, type Operation } from './ledger.ts'
import { atTime } from './format.ts'

export interface RevisitedSession {
  node: string | undefined
  taken: Operation
  revisited: Operation
}

export function operationsOn(view: ScenarioView, name: string, f: HeldOperation): Operation[] {
  return operationsOf(view).filter(operation => operation.client === name && operation.f === f)
}

/** `missing` has those that were not checked both times. `called` names one in a reason: `the login`. */
export function revisitedSessionsOf(
  view: ScenarioView,
  name: string,
  called: (node: string | undefined) => string,
): { pairs: RevisitedSession[]; missing: Finding[] } {
  const takes = operationsOn(view, name, 'take')
  const pairs: RevisitedSession[] = []
  const missing = takes.length === 0 ? [finding(`${called(undefined)} was not checked before the first fault`)] : []
  for (const taken of takes) {
    const { node } = taken
    const revisited = operationsOn(view, name, 'revisit').findLast(operation => operation.node === node)
    const failed = [taken, revisited].find(operation => operation && operation.outcome !== 'ok')
    if (failed) {
      const why = failed.error ?? 'no answer'
      missing.push(finding(`${called(node)} could not be checked ${atTime(failed.invoked)}: ${why}`, failed.invoked))
    } else if (revisited) pairs.push({ node, taken, revisited })
    else missing.push(finding(`${called(node)} was not checked again after the recovery`))
  }
  return { pairs, missing }
}
