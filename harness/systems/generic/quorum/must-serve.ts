// Decides whether some nodes of a generic cluster have to serve without the others.
import type { ClusterNode } from '../../../cluster.ts'
import type { GenericTarget } from '../target.ts'
import { isMajority } from '../../../target/votes.ts'

/** Witnesses alone have nothing to serve. */
export function mustServe(
  nodes: readonly Pick<ClusterNode, 'role'>[],
  target: Pick<GenericTarget, 'nodes' | 'promises' | 'voters'>,
): boolean {
  const needsNoVotes = target.promises.includes('last-node-serves') && target.voters !== 'witnesses'
  return nodes.some(({ role }) => role !== 'witness') && (needsNoVotes || isMajority(nodes, target))
}
