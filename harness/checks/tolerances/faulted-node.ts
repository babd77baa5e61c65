// While other nodes serve, a failure on a node that is faulted or rejoining is recovery time, not an outage.
import type { ScenarioView } from '../../check.ts'
import { nodesOf } from '../analysis/evidence.ts'
import { limitOf } from '../analysis/format.ts'
import { healthOf, windowsOf } from '../analysis/phases.ts'
import type { Sample } from '../analysis/samples.ts'
import { fewestFailures } from '../analysis/shares.ts'
import { during } from '../analysis/sorted.ts'
import {
  hasFailed,
  outlastsPacketLoss,
  isTotal,
  slowAfterMs,
  totalAfter,
  type Interruption,
  type Stream,
} from '../analysis/streams.ts'
import type { TimeWindow } from '../analysis/windows.ts'
import { settlesMs } from './outages.ts'

const unrecovered = ['faulted', 'failed-over', 'rejoining'] as const

/** Whether the attempts went to such a node, or may have because their client picks nodes itself. */
export function isOnFaultedNode(view: ScenarioView, stream: Stream, interruption: Interruption): boolean {
  // The first attempt may have been in flight when the fault began.
  const failed = {
    from: interruption.attempts[0]?.end ?? interruption.from,
    to: interruption.attempts.at(-1)?.t ?? interruption.to,
  }
  // Health is sampled from the probes, and the workload's clients reconnect a little later than those.
  const nodes = faultedNodesIn(view, stream.surface ? failed : { ...failed, to: failed.to - settlesMs })
  if (stream.picksNodes) return nodes.length > 0 && isBadLuck(stream, interruption)
  if (!stream.endpoints.nodesNeedEachOther || stream.node === undefined) return false
  return nodes.includes(stream.node) || rejoinsAfterQuorumLoss(view, stream.node, stream.endpoints, failed)
}

/**
 * A primary that stepped down for lack of a quorum and was replaced has to rejoin, and may restart several times to do
 * so. With several primaries, the roles do not show that it was replaced.
 */
function rejoinsAfterQuorumLoss(
  view: ScenarioView,
  node: string,
  { closed }: Stream['endpoints'],
  failed: TimeWindow,
): boolean {
  const { primaries, services } = healthOf(view)
  if (services || view.run?.target?.activeActive) return false
  const rolesOf = (name: string): Sample[] => (primaries.get(name) ?? []).filter(({ state }) => state !== 'missing')
  const wasPrimaryAt = (t: number): boolean => rolesOf(node).findLast(({ end }) => end <= t)?.state === 'good'
  const limitMs = limitOf(view, 'convergenceMs')?.limit ?? 0
  return (closed?.when(view) ?? []).some(loss => {
    if (failed.from < loss.from || failed.to > loss.to + limitMs) return false
    const since = { from: loss.to, to: failed.to }
    const successors = nodesOf(view).filter(name => during(since, rolesOf(name)).some(({ state }) => state === 'good'))
    return (
      wasPrimaryAt(loss.from) &&
      !wasPrimaryAt(loss.to) &&
      successors.length > 0 &&
      !successors.includes(node) &&
      windowsOf(view, unrecovered).some(({ from, to }) => from <= loss.from && failed.to <= to)
    )
  })
}

/** Whether chance explains a streak of failures. */
export function isBadLuck(stream: Stream, interruption: Interruption): boolean {
  return !outlastsPacketLoss(interruption) || isStreakByChance(stream, interruption.attempts.length)
}

/** Whether a faulted node explains a stall. The writes that waited for its end belong to its streak of failures. */
export function isStallOnFaultedNode(view: ScenarioView, stream: Stream, { from, to }: TimeWindow): boolean {
  const failures = stream.failures.filter(one => one.from < to && one.to > from)
  if (failures.length === 0 || !failures.every(one => isOnFaultedNode(view, stream, one))) return false
  // Later writes may have been in flight at the last acknowledgement.
  const lastServed = stream.attempts.findLast(one => !hasFailed(one) && one.end <= from)?.t ?? from
  const sent = during({ from: lastServed, to }, stream.attempts).filter(({ unsent }) => !unsent)
  const slowMs = slowAfterMs(stream.baseline)
  const waited = sent.filter(one => !hasFailed(one) && one.end - one.t > slowMs).length
  // Only as many writes can wait as the clients have connections, so that number must not grow with earlier failures.
  return waited < totalAfter && isStreakByChance(stream, waited + sent.filter(hasFailed).length)
}

/** The more often a client meets a dead node, the longer its worst streak is. */
function isStreakByChance(stream: Stream, length: number): boolean {
  return length < totalAfter + Math.log2(Math.max(1, stream.failures.length - 2))
}

/** The longest outage of all nodes' endpoints together that overlaps this time. */
export function othersWaitedMs(view: ScenarioView, { endpoints }: Stream, { from, to }: TimeWindow): number {
  const outages = endpoints.servicesOf(view).flatMap(({ interruptions }) => interruptions)
  return outages.reduce(
    (most, one) => (one.from < to && one.to > from ? Math.max(most, one.ms + one.errorMs) : most),
    0,
  )
}

/** The attempts in a window that a client spent on a faulted node, if it was seen to keep trying that node. */
export function spentOnFaultedNode(view: ScenarioView, stream: Stream, { from, to }: TimeWindow): number {
  const interruptions = stream.failures.filter(one => !isTotal(one) && isOnFaultedNode(view, stream, one))
  if (interruptions.length < fewestFailures) return 0
  return interruptions.flatMap(({ attempts }) => attempts).filter(({ t }) => t >= from && t < to).length
}

/** The nodes that were between a fault and their recovery for this whole time. */
export function faultedNodesIn(view: ScenarioView, { from, to }: TimeWindow): string[] {
  return nodesOf(view).filter(node =>
    windowsOf(view, unrecovered, node).some(away => away.from <= from && to <= away.to),
  )
}
