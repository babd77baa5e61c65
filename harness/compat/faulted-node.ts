// The released tolerance for a faulted node's own endpoint, with the functions that say when it applies.
import type { ScenarioView } from '../check.ts'
import type { Tolerance } from '../tolerance.ts'
import type { EndpointAnalysis, ProbeInterruption } from '../checks/analysis/availability.ts'
import { evidenceOf } from '../checks/analysis/evidence.ts'
import { ended, type FaultTimeline } from '../checks/analysis/faults.ts'
import { faultsAndFencingsOf } from '../checks/analysis/fencings.ts'
import type { Stream } from '../checks/analysis/streams.ts'
import { isOnFaultedNode, othersWaitedMs } from '../checks/tolerances/faulted-node.ts'

export const othersServe: Tolerance = {
  name: 'other-nodes-serve',
  allows:
    "no answer at a faulted node's own endpoint until the cluster is healthy again, " +
    'if the endpoints of all nodes together meet the outage limit',
  reason: 'A node that hangs, restarts or boots cannot answer. `limits.convergence` limits its recovery.',
}

/** The interruptions at a faulted node's endpoint during which clients of any node waited at most `limitMs`. */
export function whileOthersServe(view: ScenarioView, stream: Stream, limitMs: number): ProbeInterruption[] {
  return stream.failures
    .filter(one => isOnFaultedNode(view, stream, one) && othersWaitedMs(view, stream, one) <= limitMs)
    .flatMap(({ interruption }) => interruption ?? [])
}

/** Whether the interruption is that of a faulted node alone: clients of any node waited at most `limitMs` during it. */
export function isOfFaultedNodeOnly(
  view: ScenarioView,
  endpoints: EndpointAnalysis,
  interruption: ProbeInterruption,
  limitMs: number,
): boolean {
  const { after, before, open } = interruption
  return (
    endpoints.nodesNeedEachOther &&
    !open &&
    faultsBeforeRejoining(view, interruption).length > 0 &&
    endpoints
      .servicesOf(view)
      .flatMap(({ interruptions }) => interruptions)
      .every(({ from, to, ms, errorMs }) => to <= after || from >= before || ms + errorMs <= limitMs)
  )
}

/** The faults on the endpoint's node whose recovery contains the interruption: it ended with a healthy cluster. */
export function faultsBeforeRejoining(view: ScenarioView, { surface, failed }: ProbeInterruption): FaultTimeline[] {
  if (!failed) return []
  const healthy = timesSeenHealthy(view)
  // The first attempt may have been in flight when the fault began.
  const failedAt = surface.readings.find(({ t }) => t === failed.first)?.end ?? failed.first
  return faultsAndFencingsOf(view).filter(
    fault =>
      fault.node === surface.door.node &&
      fault.effect !== 'unharmed' &&
      fault.began <= failedAt &&
      failed.last <= (healthy.find(({ from }) => from > ended(fault))?.to ?? -Infinity),
  )
}

/**
 * A health check may pass before a former primary has restarted as a standby. If the direction of replication is
 * checked next, the node has rejoined only when that holds too.
 */
function timesSeenHealthy(view: ScenarioView): { from: number; to: number }[] {
  const passed = evidenceOf(view).steps.filter(({ outcome }) => outcome === 'pass')
  return passed.flatMap(({ check, t }, index) => {
    const next = passed[index + 1]
    if (check !== 'cluster-converges') return []
    return { from: t, to: next?.check === 'standbys-follow-the-primary' ? next.t : t }
  })
}
