// Finds the minority of a partition.
import type { Cluster, ClusterNode } from '../../../cluster.ts'
import { isMajority, type Electorate } from '../../../target/votes.ts'

/** These nodes, or the others if these are a majority. Checks take a partition's nodes for its minority. */
export function smallerSide(
  nodes: readonly ClusterNode[],
  cluster: Pick<Cluster, 'nodes'>,
  voters?: Electorate['voters'],
): readonly ClusterNode[] {
  const others = cluster.nodes.filter(node => !nodes.some(({ name }) => name === node.name))
  if (nodes.length === 0 || others.length === 0) throw new Error('a partition needs at least one node on each side')
  return isMajority(nodes, { nodes: cluster.nodes, voters }) ? others : nodes
}
