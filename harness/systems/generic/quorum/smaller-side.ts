// Finds the minority of a partition.
import type { Cluster, ClusterNode } from '../../../cluster.ts'

/** These nodes, or the others if they are fewer. Checks take the nodes that a partition names for its minority. */
export function smallerSide(nodes: readonly ClusterNode[], cluster: Pick<Cluster, 'nodes'>): readonly ClusterNode[] {
  const others = cluster.nodes.filter(node => !nodes.some(({ name }) => name === node.name))
  if (nodes.length === 0 || others.length === 0) throw new Error('a partition needs at least one node on each side')
  return others.length < nodes.length ? others : nodes
}
