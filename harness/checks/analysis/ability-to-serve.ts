// Decides whether a cluster had the nodes and the time to end an outage without Haywire's heal.
import type { ScenarioView } from '../../check.ts'
import type { Effect } from '../../history/history.ts'
import { storedId } from '../../history/stored-ids.ts'
import { starvesService } from '../../target/service-nodes.ts'
import { briefFaultMs } from '../tolerances/outages.ts'
import { pausedMs } from '../tolerances/pauses.ts'
import { overlapsPlannedOutage } from '../tolerances/planned-outages.ts'
import { dataNodesIn, lacks, nodesOf } from './evidence.ts'
import { ended, faultsOf, isKill, isUnsettled, type FaultTimeline, isReboot } from './faults.ts'
import { phaseAt, timelineOf } from './phases.ts'
import { hasShrunkQuorum } from './shrinking-quorum.ts'
import { hasMajorityWithout } from './votes.ts'
import type { TimeWindow } from './windows.ts'

/** Once such a fault is proven, it no longer keeps its node from serving. */
const passingEffects: Effect[] = ['unharmed', 'blips', 'upgraded']

/** The faults that impair a node or a device until they are healed. */
export function lastingFaultsOf(view: ScenarioView): FaultTimeline[] {
  return faultsOf(view).filter(({ node, effect }) => !passingEffects.includes(effect) || !nodesOf(view).includes(node))
}

/**
 * Whether enough nodes were intact for this whole time. A node that returned meanwhile does not count, because its data
 * may be out of date. One whose service was killed does, because the cluster can restart that.
 */
export function couldHaveServed(view: ScenarioView, window: TimeWindow): boolean {
  const { notApplicable = {}, voters } = view.run?.target ?? {}
  if (storedId('check', 'primary-takes-over') in notApplicable || overlapsPlannedOutage(view, window)) return false
  const impairments = lastingFaultsOf(view).filter(fault => !isKill(fault) && fault.effect !== 'redundancy-lost')
  const impaired = nodesOf(view).filter(node =>
    timelineOf(view, node).episodes.some(
      ({ faults, requested, recovered, until }) =>
        requested < window.to &&
        window.from < Math.min(recovered, until) &&
        faults.some(fault => impairments.includes(fault)),
    ),
  )
  if (dataNodesIn(view).every(node => impaired.includes(node))) return false
  if (starvesService(impaired, view.run?.target, { needsMajority: !lacks(view, 'majority') })) return false
  const inForce = impairments.filter(fault => fault.began < window.to && window.to <= ended(fault))
  const haveLeft = impaired.every(node => inForce.some(fault => fault.node === node && fault.effect !== 'hurt'))
  if (haveLeft && hasShrunkQuorum(view, inForce, inForce.at(-1)?.began ?? window.from, 'must')) return true
  const lastNodeServes = lacks(view, 'majority') && !lacks(view, 'quorum-rule')
  return hasMajorityWithout(view, impaired) || (voters !== 'witnesses' && (impaired.length < 2 || lastNodeServes))
}

/**
 * Whether the fault was over at `t` before the cluster had to notice it. Starting a service or a node is a repair
 * however soon it comes, unless the scenario says that its faults do not wait for the cluster.
 */
export function wasBrief(view: ScenarioView, fault: FaultTimeline, t: number): boolean {
  const inForce = lastingFaultsOf(view).filter(one => one.began < t && t <= ended(one))
  const from = Math.max(...inForce.map(({ began, phases }) => phases.proven ?? began))
  // A timer may fire a little early, so a hold of exactly the detection time needs the rounding.
  const lastedMs = Math.round((t - from - pausedMs(view, { from, to: t })) / 1000) * 1000
  if (lastedMs >= briefFaultMs || phaseAt(view, t - 1).name === 'failed-over') return false
  const needsRepair = isKill(fault) || fault.mechanism === 'service-stop' || ['off', 'stopped'].includes(fault.effect)
  return !needsRepair || isReboot(fault) || isUnsettled(view)
}
