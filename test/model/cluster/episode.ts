// The model's own account of a fault and the recovery from it. It shares no code with the phases of the checks.
import type { Membership } from './membership.ts'
import type { Harm, ModelNode } from './node.ts'

/** A `degraded` cluster serves although the fault lasts. */
export type Phase = 'failing-over' | 'no-quorum' | 'degraded' | 'rejoining' | 'recovered'

/** It begins with a fault on a cluster that has none, and lasts until the next one begins. */
export interface Episode {
  /** the index of the scenario in the run */
  scenario: number
  /** the index of the episode in that scenario */
  turn: number
  from: number
  firstHarm: Harm
  harmed: Set<ModelNode>
  formerLeader: ModelNode
}

export function phaseOf(membership: Membership): Phase {
  const { nodes, isServing } = membership
  if (nodes.every(({ harms }) => harms.length === 0))
    return isServing && nodes.every(node => node.hasJoined && node.restartsAt === undefined) ? 'recovered' : 'rejoining'
  if (isServing) return 'degraded'
  // The time without quorum ends when the heal that restores it begins (docs/reference/failover-rules.md).
  const hasStopped =
    membership.candidates.length === 0 && !nodes.some(node => node.isBooting || membership.isPrimary(node))
  return hasStopped ? 'no-quorum' : 'failing-over'
}
