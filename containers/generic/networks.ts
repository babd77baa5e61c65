// Maps the addresses in a cluster folder's files to subnets that are free on this host.
import type { TargetNode } from '../../harness/target/target.ts'
import { bmcName } from '../bmc/bmc.ts'
import type { Lab, TwinNetwork } from '../twin.ts'
import type { FenceDevice } from './fence-devices.ts'

interface Placed {
  nodes: readonly Pick<TargetNode, 'name' | 'addresses'>[]
}

/** The machine on which clients' commands run. */
export const clients = 'clients'
export const clientsHost = 254

/** The cluster's networks by name. Each is a /24 in which every node keeps the last octet of its address. */
export function networksOf({ nodes }: Placed, devices: readonly FenceDevice[]): Record<string, TwinNetwork> {
  const names = [...new Set(nodes.flatMap(({ addresses }) => Object.keys(addresses)))]
  return Object.fromEntries(
    names.map(name => [
      name,
      {
        hosts: {
          ...Object.fromEntries(
            nodes.flatMap(node => {
              const address = node.addresses[name]
              return address === undefined ? [] : [[node.name, lastOctetOf(address)]]
            }),
          ),
          ...Object.fromEntries(
            devices
              .filter(({ network }) => network === name)
              .map(({ node, address }) => [bmcName(node), lastOctetOf(address)]),
          ),
          ...(name === 'public' ? { [clients]: clientsHost } : {}),
        },
      },
    ]),
  )
}

/** Replaces the folder's addresses in `text` with those of the running twin. */
export function readdressed(text: string, { nodes }: Placed, { address }: Pick<Lab, 'address'>): string {
  const beginnings = new Map(
    nodes.flatMap(node =>
      Object.entries(node.addresses).map(([network, own]) => [
        beginningOf(own),
        beginningOf(address(node.name, network)),
      ]),
    ),
  )
  return text.replaceAll(/(?<![\d.])\d+\.\d+\.\d+\.(?=\d)/g, beginning => beginnings.get(beginning) ?? beginning)
}

/** The first three octets. Undefined for a twin that is not up, whose addresses are placeholders. */
export function beginningOf(address: string): string | undefined {
  return /^\d+\.\d+\.\d+\./.exec(address)?.[0]
}

export function lastOctetOf(address: string): number {
  return Number(address.split('.').at(-1))
}
