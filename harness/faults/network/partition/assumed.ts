// A node's links as far as the target file tells them, so that `--plan` can show a network fault's real rules.
import { addressOf, type Target } from '../../../target/target.ts'
import { firstPriority, type Link, type PartitionScope, type Plan } from './survey.ts'

/** The survey before the fault also finds unlisted links, and the peers' MAC addresses and virtual IPs. */
export function assumedLinks(
  { from, peers, serverAddresses, serverPorts, allTcpExcept }: PartitionScope,
  node: string,
  { nodes }: Target,
): Plan {
  const own = nodes.find(({ name }) => name === node)
  const others = nodes.filter(({ name }) => name !== node && (peers?.includes(name) ?? true))
  const listed = Object.entries(own?.addresses ?? {})
  const session = listed.find(([, address]) => address === own?.ssh?.host)?.[1] ?? (own && addressOf(own))
  const links = listed
    .filter(([network]) => from?.includes(network) ?? true)
    .map(([network, address]): Link => {
      const there = others.flatMap(({ name, addresses: { [network]: at } }) => (at ? { node: name, address: at } : []))
      return { device: deviceOn(network), ours: address === session, known: { network, own: address, peers: there } }
    })
  const addresses = links.flatMap(({ known }) => known?.peers.map(({ address }) => address) ?? [])
  const servers = serverAddresses?.length === 0 ? ['WITNESS'] : (serverAddresses ?? [])
  const ports = own?.container || own?.pod ? [] : [own?.ssh?.port ?? 22]
  return {
    priority: firstPriority,
    links: links.length > 0 ? links : [{ device: 'DEVICE', ours: true }],
    ssh: { harness: 'TEST_HOST', own: session || 'ADDRESS', ports, nextHop: 'NEXT_HOP' },
    ...(peers && {
      peers: {
        addresses: [...(addresses.length > 0 ? addresses : ['PEER']), ...servers],
        macs: ['PEER_MAC'],
        serverPorts,
        allTcpExcept,
      },
    }),
    answering: [],
  }
}

export function deviceOn(network: string): string {
  return `${network.toUpperCase()}_DEVICE`
}
