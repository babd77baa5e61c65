// The faults that take a node away from the others.
import type { ScenarioView } from '../../check.ts'
import type { Effect } from '../../history/history.ts'
import { ended, faultsOf, type FaultTimeline } from './faults.ts'

export function isLoss(effect: Effect | undefined): boolean {
  return isDown(effect) || effect === 'cut-off' || effect === 'cut-apart'
}

/** Nothing runs on the node, so it cannot be reached by any route. */
export function isDown(effect: Effect | undefined): boolean {
  return effect === 'off' || effect === 'frozen'
}

/** The node's service does not run. */
export function isDownOrStopped(effect: Effect): boolean {
  return isDown(effect) || effect === 'stopped'
}

/** Whether a partition leaves some of `all` networks or peers intact. Without a list, it cuts all of them. */
export function sparesAny(cut: readonly string[] | undefined, all: readonly string[]): boolean {
  return cut !== undefined && all.some(name => !cut.includes(name))
}

export function lossesOf(view: ScenarioView): FaultTimeline[] {
  return faultsOf(view).filter(({ effect }) => isLoss(effect))
}

/**
 * The faults whose survivors a reading at this time shows. The runner and the checks share this rule. Survivors are
 * read just before the heal, even if the cluster has ended the fault by then.
 */
export function faultsSurvivedAt(view: ScenarioView, t: number): FaultTimeline[] {
  const end = (fault: FaultTimeline): number =>
    fault.cutShort ? (fault.phases['proven-healed'] ?? Infinity) : ended(fault)
  return faultsOf(view).filter(fault => fault.effect !== 'unharmed' && fault.began <= t && t < end(fault))
}
