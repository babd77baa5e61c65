// Finds the nodes on which a source is read.
import { dataNodesOf, type TargetNode } from '../target/target.ts'
import type { NamedCheck, Source } from './keys.ts'
import { isOnEachNode, urlAt, type Place } from './placeholders.ts'

/** The nodes that can be asked. */
export interface Reach {
  /** no fault affects them */
  intact: TargetNode[]
  /** a fault affects them, but they run and may still be the primary */
  impaired: TargetNode[]
  /** those of `impaired` that are cut off from the clients or the majority, and cannot show the cluster's state */
  sidelined?: string[]
  /** how many faults have begun in the scenario, and the node of each that is still active */
  faults?: { begun: number; activeOn: string[] }
}

/** Where a source is read, if these nodes can be asked. */
export function placesOf(source: NamedCheck, nodes: readonly TargetNode[], primary?: TargetNode): Place[] {
  if (!isOnEachNode(source)) return [{ primary }]
  const { on = 'all' } = source
  const chosen = Array.isArray(on)
    ? nodes.filter(({ name }) => on.includes(name))
    : dataNodesOf(nodes).filter(node => on === 'all' || (on === 'primary') === (node.name === primary?.name))
  return chosen.map(node => ({ node, primary }))
}

/** `node-1`, or what is read if that belongs to no node. */
export function placeName({ url, page }: Source, place: Place): string {
  const address = url ?? page
  return place.node?.name ?? (address === undefined ? 'the command' : urlAt(address, place))
}

export const noPrimary = 'not exactly one node is primary'

/** A node with a fault may still claim the role, so each group is asked only if the earlier ones have no primary. */
export async function primaryAmong(
  groups: TargetNode[][],
  primariesIn: (group: TargetNode[]) => Promise<string[]>,
): Promise<TargetNode | undefined> {
  for (const group of groups.filter(nodes => nodes.length > 0)) {
    const [primary, other] = await primariesIn(group)
    if (primary !== undefined) return other === undefined ? group.find(({ name }) => name === primary) : undefined
  }
  return undefined
}
