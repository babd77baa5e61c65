// While other nodes serve, a failure on a node that is faulted or rejoining is recovery time, not an outage.
import type { ScenarioView } from '../../check.ts'
import type { Interruption } from '../analysis/availability.ts'
import { nodesOf } from '../analysis/evidence.ts'
import { windowsOf } from '../analysis/phases.ts'
import { fewestFailures } from '../analysis/shares.ts'
import { isGap, isTotal, totalAfter, type FailureRun, type Stream } from '../analysis/streams.ts'
import type { TimeWindow } from '../analysis/watch.ts'
import { settlesMs } from './outages.ts'

/** Whether the attempts went to such a node, or may have because their client picks nodes itself. */
export function isOnFaultedNode(view: ScenarioView, stream: Stream, run: FailureRun): boolean {
  // The first attempt may have been in flight when the fault began.
  const failed = { from: run.attempts[0]?.end ?? run.from, to: run.attempts.at(-1)?.t ?? run.to }
  // Health is sampled from the probes, and the workload's clients reconnect a little later than those.
  const nodes = faultedNodesIn(view, stream.surface ? failed : { ...failed, to: failed.to - settlesMs })
  if (stream.picksNodes) return nodes.length > 0 && isBadLuck(stream, run)
  return stream.endpoints.nodesNeedEachOther && nodes.some(node => node === stream.node)
}

/** Whether chance explains a streak of failures. The more often a client meets a dead node, the longer its worst is. */
export function isBadLuck(stream: Stream, run: FailureRun): boolean {
  return !isGap(run) || run.attempts.length < totalAfter + Math.log2(Math.max(1, stream.failures.length - 2))
}

/** The interruptions at a faulted node's endpoint during which clients of any node waited at most `limitMs`. */
export function whileOthersServe(view: ScenarioView, stream: Stream, limitMs: number): Interruption[] {
  const outages = stream.endpoints
    .servicesOf(view)
    .flatMap(({ interruptions }) => interruptions)
    .filter(({ ms, errorMs }) => ms + errorMs > limitMs)
  return stream.failures
    .filter(run => isOnFaultedNode(view, stream, run) && !outages.some(one => one.from < run.to && one.to > run.from))
    .flatMap(({ interruption }) => interruption ?? [])
}

/** The attempts in a window that a client spent on a faulted node, if it was seen to keep trying that node. */
export function spentOnFaultedNode(view: ScenarioView, stream: Stream, { from, to }: TimeWindow): number {
  const runs = stream.failures.filter(run => !isTotal(run) && isOnFaultedNode(view, stream, run))
  if (runs.length < fewestFailures) return 0
  return runs.flatMap(({ attempts }) => attempts).filter(({ t }) => t >= from && t < to).length
}

/** The nodes that were between a fault and their recovery for this whole time. */
export function faultedNodesIn(view: ScenarioView, { from, to }: TimeWindow): string[] {
  return nodesOf(view).filter(node =>
    windowsOf(view, ['faulted', 'failed-over', 'rejoining'], node).some(away => away.from <= from && to <= away.to),
  )
}
