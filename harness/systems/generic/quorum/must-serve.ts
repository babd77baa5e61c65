// Decides whether some nodes of a generic cluster have to serve without the others.
import type { ClusterNode } from '../../../cluster.ts'
import type { GenericTarget } from '../target.ts'

/** Each node has one vote, a witness too. Witnesses alone have nothing to serve. */
export function mustServe(
  nodes: readonly Pick<ClusterNode, 'role'>[],
  target: Pick<GenericTarget, 'nodes' | 'promises'>,
): boolean {
  const isMajority = 2 * nodes.length > target.nodes.length
  return nodes.some(({ role }) => role !== 'witness') && (isMajority || target.promises.includes('last-node-serves'))
}
