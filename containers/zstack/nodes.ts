// The variants of the ZStack twin: its nodes and networks, and the management VM, which may run on any node.
import { bmcName } from '../bmc/bmc.ts'
import type { Variant, Lab } from '../twin.ts'

export const managementVm = 'management-vm'
/** The server of the shared volume. */
export const storageServer = 'storage'

/**
 * `management` carries logins, host agents, the management VM and BMCs. `storage` carries cluster traffic and the
 * shared volume, and the product's configuration names nodes by their addresses on it. `data` is only for business VMs.
 */
function nodes(count: number) {
  const names = Array.from({ length: count }, (_, index) => `nfs-${index + 1}`)
  const hosts = Object.fromEntries(names.map((name, index) => [name, 11 + index]))
  const bmcs = Object.fromEntries(names.map((name, index) => [bmcName(name), 31 + index]))
  return {
    nodes: names,
    networks: {
      management: { hosts: { gateway: 1, ...hosts, [managementVm]: 20, ...bmcs } },
      // Jumbo frames from end to end, as the manual advises.
      storage: { internal: true, mtu: 9000, hosts: { gateway: 1, [storageServer]: 10, ...hosts } },
      data: { internal: true, hosts },
    },
  } satisfies Variant
}

export const variants = { 'three-nodes': nodes(3), 'five-nodes': nodes(5) }

export function nodesOf({ demonstration }: Pick<Lab, 'demonstration'>): readonly string[] {
  return variants[demonstration as keyof typeof variants].nodes
}
