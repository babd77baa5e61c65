// All the ways to partition a node while Haywire can still reach it. They differ in whether senders get an error, and
// in what remains on the node.
import type { Cluster, NodeLike } from '../../cluster.ts'
import type { Fault } from '../../fault.ts'
import { message } from '../../message.ts'
import { hasFirewall } from './partition/ports.ts'
import { canTakeCards, engineDisconnect } from './engine-disconnect.ts'
import { isolate } from './isolate.ts'

/**
 * Every kind of network partition that the target supports, by name, each as a function that takes the node. Removing a
 * network card needs a container engine. One-way and rejecting partitions need a packet filter on the nodes.
 */
export function everyPartition(
  { target }: Pick<Cluster, 'target'>,
  from: string[],
): Record<string, (node: NodeLike) => Fault> {
  return {
    // First, so that the other partitions are then tested on a card that was removed and added again.
    ...(canTakeCards(target)
      ? {
          [message('fault.cut-taken-away-by-engine', 'taken away by the engine')]: (node: NodeLike) =>
            engineDisconnect(node, from),
        }
      : {}),
    [message('fault.cut-dropped-both-directions', 'dropped, both directions')]: node => isolate(node, { from }),
    ...(hasFirewall(target)
      ? {
          [message('fault.cut-dropped-coming-in-only', 'dropped, coming in only')]: (node: NodeLike) =>
            isolate(node, { from, direction: 'in' }),
          [message('fault.cut-dropped-going-out-only', 'dropped, going out only')]: (node: NodeLike) =>
            isolate(node, { from, direction: 'out' }),
          [message('fault.cut-refused', 'refused')]: (node: NodeLike) => isolate(node, { from, manner: 'reject' }),
        }
      : {}),
  }
}
