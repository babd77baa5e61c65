// The faults that cut a node off from its peers and from the service that elects the primary, but not from clients.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault } from '../../../fault.ts'
import { isolate } from '../../../faults/network/isolate.ts'
import { message } from '../../../message.ts'
import { dropFromPeer } from '../faults/drop-from-peer.ts'
import type { GenericTarget } from '../target.ts'

/** That of its Service, and its usual own. Presets do not list them: a machine may be managed through port 443. */
const apiServerPorts = [443, 6443]

export function partitionFromPeers(
  node: NodeLike,
  peers: NodeLike[],
  { lockServicePorts, kubernetes }: Pick<GenericTarget, 'lockServicePorts' | 'kubernetes'>,
): Fault[] {
  const statusPorts = kubernetes?.statusPorts
  const apiPorts = kubernetes ? [...apiServerPorts, ...(kubernetes.apiPorts ?? [])] : []
  const serverPorts = (lockServicePorts ?? statusPorts) && [...new Set([...(lockServicePorts ?? []), ...apiPorts])]
  const ports = [...(serverPorts ?? []), ...(statusPorts ?? [])]
  const isolation = isolate(node, { peers, direction: 'in' })
  const lost = [...peers.map(nameOf), ...(ports.length > 0 ? [`TCP ${ports.join('/')}`] : [])].join(', ')
  return [
    {
      ...isolation,
      parameters: { ...isolation.parameters, ...(serverPorts && { serverPorts }), ...(statusPorts && { statusPorts }) },
      title: message('fault.drop-packets-from-node', 'drop packets from {lost} to {node}', {
        node: nameOf(node),
        lost,
      }),
    },
    ...peers.map(peer => dropFromPeer(node, peer)),
  ]
}
