// Only the user knows whether a brief overlap of two leaders is by design, so Haywire says so before the first fault.
import type { CommandInspection } from '../../contract/setup.ts'
import type { GenericTarget } from '../target.ts'

const warning =
  'a partitioned Raft leader keeps its title until it times out, which fails as a split brain. If this cluster ' +
  'uses Raft, set `limits.leaderOverlap` to twice its election timeout, otherwise to 0s'

/** Empty if the target file states the limit, or describes a cluster that does not elect a leader by majority. */
export function leaderOverlapWarnings(target: GenericTarget): string[] {
  const { nodes, onNodes, activeActive, promises: guarantees, bounds: limits } = target
  const mayElect = nodes.length >= 3 && onNodes.holds !== undefined && !activeActive
  const isRuledOut = guarantees.some(name => ['fencing', 'always-fences', 'last-node-serves'].includes(name))
  return mayElect && !isRuledOut && limits.stepDownMs === undefined ? [warning] : []
}

export function leaderOverlapTrials(target: GenericTarget): CommandInspection<GenericTarget>[] {
  return leaderOverlapWarnings(target).map(text => ({
    key: 'limits.leaderOverlap',
    see: () => Promise.resolve(`not set\nwarning: ${text}`),
  }))
}
