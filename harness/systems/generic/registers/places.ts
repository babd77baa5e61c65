// The nodes and endpoints at which clients use the registers.
import { addressOf, dataNodesOf, type TargetNode } from '../../../target/target.ts'
import type { WorkloadEndpoint } from '../../../workload/module-definition.ts'
import type { NamedPlace } from '../../../workload/register-store.ts'
import { sharedUrlOf } from '../endpoint.ts'
import type { GenericTarget } from '../target.ts'
import { hostAndPortOf } from '../../../endpoints/addresses.ts'

export function nodePlaces({ nodes }: GenericTarget, locate: (node: TargetNode) => string = addressOf): NamedPlace[] {
  return dataNodesOf(nodes).map(node => ({
    name: node.name,
    get address() {
      return locate(node)
    },
  }))
}

export function endpointPlaces(target: GenericTarget): NamedPlace[] {
  const chosen = target.workload?.readAt
  return sharedEndpointsOf(target)
    .filter(({ name }) => chosen?.includes(name) ?? true)
    .map(endpoint => ({ name: `endpoint ${endpoint.name}`, address: endpoint.address, endpoint }))
}

/** The endpoints that have an address of their own, such as a VIP or a load balancer. */
export function sharedEndpointsOf({ doors: endpoints }: GenericTarget): WorkloadEndpoint[] {
  return Object.entries(endpoints).flatMap(([name, endpoint]) => {
    const url = sharedUrlOf(endpoint)
    if (!url || url.protocol === 'ping:') return []
    const { host, port } = hostAndPortOf(url)
    return { name, address: host, port, scheme: url.protocol.slice(0, -1) }
  })
}
