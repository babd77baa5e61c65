// A node no longer hears another one: nothing on it is broken, the other one is cut off. What is sent to many at once, as
// VRRP is, can be kept from one of them only where it comes in. So a node and the others are cut apart on all of them.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { isolate, isolateKind } from '../../../faults/isolate.ts'
import { message } from '../../../message.ts'

type Isolation = ReturnType<typeof isolate>['parameters']

export function unheardNode(lost: NodeLike, by: NodeLike): Fault<Isolation> {
  const { node, parameters } = isolate(by, { peers: [lost], direction: 'in' })
  return {
    kind: 'unheard-node',
    node,
    parameters,
    title: message('fault.drop-packets-from-node', 'let {node} hear nothing of {lost}', {
      node: nameOf(by),
      lost: nameOf(lost),
    }),
  }
}

export const unheardNodeKind: FaultKind<Isolation> = {
  ...isolateKind,
  name: 'unheard-node',
  what: 'A node hears nothing of another one.',
  effect: () => 'unharmed',
  needs: ['packet-filter'],
}
