// Every way in which a node loses networks and is still reached by us: they differ in who is told, and in what is left
// on the node.
import type { Cluster, NodeLike } from '../cluster.ts'
import type { Fault } from '../fault.ts'
import { message } from '../message.ts'
import { hasFirewall } from './cut/ports.ts'
import { canTakeCards, engineDisconnect } from './engine-disconnect.ts'
import { isolate } from './isolate.ts'

/**
 * By name, each a fault yet to be given its node; without the engine's own where the target has no engine, and without
 * halves and refusals where the nodes' ports are cut.
 */
export function everyPartition(
  { target }: Pick<Cluster, 'target'>,
  from: string[],
): Record<string, (node: NodeLike) => Fault> {
  return {
    // First, so that those who meet it in turn go on with a card that came back as another one.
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
