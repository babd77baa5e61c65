// Recognizes an interruption that comes too long after the failover to be a part of it.
import type { ScenarioView } from '../../check.ts'
import { faultedNodesIn } from '../tolerances/faulted-node.ts'
import { settlesMs } from '../tolerances/outages.ts'
import { ended, healBegan, returnedAt } from './faults.ts'
import { faultsAndFencingsOf } from './fencings.ts'
import { noticeMs, stableMs } from './health.ts'
import { promptMs } from './interruptions.ts'
import { healthOf, phaseAt } from './phases.ts'
import { primariesAt } from './primaries-at.ts'
import { runsOf, type Sample } from './samples.ts'
import { during } from './sorted.ts'
import { hasFailed, probeStreams, type Stream } from './streams.ts'
import type { TimeWindow } from './windows.ts'

/**
 * Whether failures that begin at `t` come during a fault, but after the cluster has dealt with it. If the primary
 * role has not moved, the cluster may only now have noticed the fault. That would not interrupt a single node, though.
 */
export function isLongAfterFailover(view: ScenarioView, stream: Stream, t: number): boolean {
  const { name, from: failedOver, episode } = phaseAt(view, t)
  if (name !== 'failed-over' || !episode || t <= failedOver + noticeMs) return false
  const faulted = faultedNodesIn(view, { from: t, to: t })
  if (faulted.some(node => node === stream.node)) return false
  if (hasYetToFollow(view, stream, { from: failedOver, to: t - stableMs }, faulted)) return false
  const isNear = ({ from, to }: TimeWindow): boolean => from - settlesMs <= t && t <= to + noticeMs
  if (faultsAndPromotions(view, stream).some(isNear)) return false
  if (stream.node !== undefined && isServedElsewhere(view, stream, t, faulted)) return true
  const hasRoleMoved = primariesAt(view, t).some(node => !primariesAt(view, episode.requested).includes(node))
  const mayUseFaultedNode = stream.node === undefined && (stream.kind === 'kept' || stream.picksNodes)
  return hasRoleMoved && !mayUseFaultedNode && !reactionsOf(view, faulted).some(isNear)
}

/** When a fault began or ended, and when another node than the stream's became primary. */
function faultsAndPromotions(view: ScenarioView, stream: Stream): TimeWindow[] {
  const faults = faultsAndFencingsOf(view).flatMap(fault => [
    { from: fault.began, to: fault.phases.proven ?? ended(fault) },
    { from: healBegan(fault), to: returnedAt(fault) },
  ])
  const roles = [...healthOf(view).primaries].flatMap(([node, own]) => (node === stream.node ? [] : changesIn(own)))
  return [...faults, ...roles.filter(({ state }) => state === 'good')]
}

/** When the role or the health of one of these nodes changed. */
function reactionsOf(view: ScenarioView, faulted: string[]): TimeWindow[] {
  const { nodes, primaries } = healthOf(view)
  return faulted.flatMap(node => [
    ...changesIn(primaries.get(node) ?? []),
    // When Haywire finds a node unreachable depends on its own timeouts, not on the cluster.
    ...changesIn(nodes.get(node)?.filter(({ timedOut }) => !timedOut) ?? []),
  ])
}

/** The times between two confirmed states that differ. The last sample before a long gap says nothing about its end. */
function changesIn(samples: Sample[]): (TimeWindow & Pick<Sample, 'state'>)[] {
  const runs = [...runsOf(samples, 'good'), ...runsOf(samples, 'bad')]
    .filter(run => run.samples.length > 1)
    .sort((a, b) => a.from - b.from)
  return runs.flatMap(({ from, samples: [{ state }] }, index) => {
    const previous = runs[index - 1]
    if (!previous || previous.samples[0].state === state) return []
    return { from: from - previous.to > noticeMs ? from : previous.to, to: from, state }
  })
}

/** A standby may restart to follow the new primary, however late it does that. */
function hasYetToFollow(view: ScenarioView, { node = '' }: Stream, window: TimeWindow, faulted: string[]): boolean {
  const upstreams = during(window, healthOf(view).upstreams?.get(node) ?? [])
  if (upstreams.length === 0 || primariesAt(view, window.to).includes(node)) return false
  return upstreams.every(({ name }) => name === undefined || faulted.includes(name))
}

/** Whether every other node without a fault kept answering, and there is one. */
function isServedElsewhere(view: ScenarioView, stream: Stream, t: number, faulted: string[]): boolean {
  const attempts = probeStreams(view, stream.endpoints)
    .filter(({ node, kind }) => kind === stream.kind && node && node !== stream.node && !faulted.includes(node))
    .flatMap(other => during({ from: t - settlesMs, to: t + settlesMs }, other.attempts))
  return attempts.length > 0 && !attempts.some(one => hasFailed(one) || one.end - one.t > promptMs)
}
