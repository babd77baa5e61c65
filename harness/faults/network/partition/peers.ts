// Asks a node's peers for their addresses, because a target file seldom lists the heartbeat or replication network.
import { isIP } from 'node:net'
import { normalized } from '../../../text/ip-address.ts'
import type { TargetNode } from '../../../target/target.ts'
import { asRoot, type NodeAccess } from '../../on-node.ts'
import { besides, readAddresses, type Address, type NodeAddresses } from './addresses.ts'
import { familyOf } from './firewall.ts'
import { showTopology } from '../../../host/topology.ts'

/** Two addresses that the routes of both nodes use for each other. The target file does not list the node's own. */
export interface Path {
  device: string
  own: string
  peer: { node: string; address: string }
}

export interface Peer {
  /** the addresses that stay with it */
  fixed: string[]
  /** the addresses that may move to another node */
  floating: string[]
  macs: string[]
  paths: Path[]
}

/** How rules recognize the traffic of some peers. */
export interface PeerSelection {
  addresses: string[]
  macs: string[]
  /**
   * Their possible virtual IPs. An outgoing packet matches only if it is from one of `own`: a load balancer that has
   * taken the address over forwards its clients' packets unchanged.
   */
  floating?: { addresses: string[]; own: string[] }
  /** Possible virtual IPs that no rule names, because they could move to a node that must stay reachable. */
  spared?: string[]
  /** TCP ports of servers that count as peers, whatever their address */
  serverPorts?: number[]
  /** All TCP traffic of a pod counts as that of peers, except at these ports of its own, and with these addresses. */
  allTcpExcept?: { ports: number[]; addresses: string[] }
}

/** What the node has too, such as the address of docker0 or VRRP's MAC address, does not identify a peer. */
export async function inspectPeer(peer: TargetNode, own: NodeAddresses, context: NodeAccess): Promise<Peer> {
  const found = readAddresses(await asRoot(peer.name, `ip -o addr || exit 1\n${showTopology}; :`, context), peer)
  const identifies = (address: string): boolean =>
    !own.all.includes(address) && own.all.some(one => familyOf(one) === familyOf(address))
  const main = found.main.filter(({ address }) => identifies(address))
  const paths = await pathsBetween(own, { ...found, main }, context)
  // A virtual IP can have a subnet to itself, but then the other nodes have no counterpart.
  const stays = (one: Address): boolean =>
    one.dynamic ||
    paths.some(({ peer }) => peer.address === one.address) ||
    besides(one, own.main).length >= besides(one, found.main).length
  const fixed = [
    ...listedAddresses(peer),
    ...main.filter(stays).map(({ address }) => address),
    ...found.linkLocal.filter(identifies),
  ]
  const added = [...found.added, ...(peer.pod?.sharedAddresses ?? [])].filter(identifies)
  return {
    fixed,
    floating: [...main.map(({ address }) => address), ...added].filter(address => !fixed.includes(address)),
    macs: found.macs.filter(mac => !own.topology.hasMac(mac)),
    paths,
  }
}

/** The worker translates a Service's address, so a pod sees that one in its packets. */
export function listedAddresses({ addresses, pod }: TargetNode): string[] {
  return [...Object.values(addresses).map(normalized), ...(pod?.aliases ?? []).filter(alias => isIP(alias))]
}

/** `areAll`: the node has no other peers. */
export function selectPeers(peers: Peer[], own: NodeAddresses, { areAll }: { areAll: boolean }): PeerSelection {
  const every = (field: 'fixed' | 'floating' | 'macs'): string[] => [...new Set(peers.flatMap(peer => peer[field]))]
  const selection = { addresses: every('fixed'), macs: every('macs') }
  const addresses = every('floating')
  if (addresses.length === 0) return selection
  return areAll
    ? { ...selection, floating: { addresses, own: [...own.main.map(({ address }) => address), ...own.added] } }
    : { ...selection, spared: addresses }
}

async function pathsBetween(own: NodeAddresses, peer: NodeAddresses, context: NodeAccess): Promise<Path[]> {
  const unlisted = own.main.filter(({ listed, address }) => !listed && !peer.all.includes(address))
  if (unlisted.length === 0) return []
  const [there, back] = await Promise.all([routes(own.node, peer.main, context), routes(peer.node, unlisted, context)])
  return there
    .filter(route => back.some(({ to, from }) => to === route.from && from === route.to))
    .map(({ to, from, device }) => ({ device, own: from, peer: { node: peer.node, address: to } }))
}

/** The device and source address that the node would use for each address. It sends no packet. */
async function routes(
  node: string,
  addresses: Address[],
  context: NodeAccess,
): Promise<{ to: string; from: string; device: string }[]> {
  const said = await asRoot(
    node,
    `${addresses.map(({ address }) => `ip -o route get ${address}\n`).join('')}:`,
    context,
  )
  return [...said.matchAll(/^([0-9a-f.:]+) .*?\bdev (\S+) .*?\bsrc ([0-9a-f.:]+)/gm)].map(
    ([, to = '', device = '', from = '']) => ({ to, from, device }),
  )
}
