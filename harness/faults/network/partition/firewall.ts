// The interface of the packet filters that partition a node, so that nft and iptables are interchangeable.
import { isIPv6 } from 'node:net'
import type { PeerSelection } from './peers.ts'
import type { Direction, Plan } from './survey.ts'

/**
 * `drop` discards packets silently, like a pulled cable. `reject` returns an error to the sender, and lets ARP pass.
 */
export type Manner = 'drop' | 'reject'

export interface Cut {
  lease: string
  direction: Direction
  manner: Manner
  plan: Plan
}

/** Shell commands for a root shell on the node. */
export interface Firewall {
  name: 'nft' | 'iptables'
  /** the tool's limitations, for messages; undefined if it has none */
  shortOf(manner: Manner): string | undefined
  /** fails with the reason if the node cannot apply the rules; changes nothing */
  check(cut: Cut): string
  begin(cut: Cut): string
  /** removes whatever exists of the rules */
  end(lease: string, manner: Manner): string
  /** prints `there` while the rules are in force, and fails if it cannot tell */
  whetherThere(lease: string, manner: Manner): string
  /** absent if no rule of another program can override ours */
  bypass?: {
    /** prints all rules, for `find` */
    list: string
    /** how packets can get around the partition, or undefined; it ignores lines that `list` did not print */
    find(text: string, cut: Cut): string | undefined
  }
  /** prints the counters, for `counted` */
  counters(lease: string, manner: Manner): string
  /** test packets by counter name: `packets_in_0`, and `questions_in_0` for ARP */
  counted(text: string): Map<string, number>
  /** the command that undoes it by hand */
  undo(lease: string, manner: Manner): string
}

export const ways = (direction: Direction): ('in' | 'out')[] => (direction === 'both' ? ['in', 'out'] : [direction])

/** A network card to block, with all IPv4 and IPv6 addresses that are known on it. */
export interface Card {
  device: string
  /** the devices that get the rules: the card itself, or the cards under a bridge */
  cards: string[]
  /** our SSH session passes here */
  ours: boolean
  /** `index` is that of the link in the plan, and of its counters */
  known: { index: number; own: string; neighbours: string[] }[]
}

export function cardsOf({ links }: Plan): Card[] {
  return [...new Set(links.map(({ device }) => device))].map(device => ({
    device,
    cards: links.find(link => link.device === device)?.cards ?? [device],
    ours: links.some(link => link.device === device && link.ours),
    known: links.flatMap(({ device: own, known }, index) =>
      own === device && known ? [{ index, own: known.own, neighbours: known.peers.map(({ address }) => address) }] : [],
    ),
  }))
}

/**
 * Whether the rules on this card need an exception for our SSH session. A partition from peers needs one only if the
 * session comes from a peer or is routed by one.
 */
export function sparesSession({ ssh, peers }: Plan, { ours }: Pick<Card, 'ours'>): boolean {
  if (ssh.ports.length === 0) return false
  if (!ours || !peers) return ours
  const ofPeers = [...peers.addresses, ...(peers.floating?.addresses ?? []), ...(peers.spared ?? [])]
  return [ssh.harness, ssh.nextHop].some(address => ofPeers.includes(address))
}

/** The peers' possible virtual IPs of one family, and the node's own addresses; undefined unless there are both. */
export function floatingOf({ floating }: PeerSelection, family: 'ip' | 'ip6'): PeerSelection['floating'] {
  const addresses = byFamily(floating?.addresses ?? [])[family]
  const own = byFamily(floating?.own ?? [])[family]
  return addresses.length > 0 && own.length > 0 ? { addresses, own } : undefined
}

/**
 * Traffic between the ports of a bridge passes the forward hook if br_netfilter is loaded, yet is not the node's own.
 */
export function isBridge({ device, cards }: Card): boolean {
  return !cards.includes(device)
}

/** The address family, as nft names it. */
export function familyOf(address: string): 'ip' | 'ip6' {
  return isIPv6(address) ? 'ip6' : 'ip'
}

export function byFamily(addresses: string[]): Record<'ip' | 'ip6', string[]> {
  return {
    ip: addresses.filter(address => familyOf(address) === 'ip'),
    ip6: addresses.filter(address => familyOf(address) === 'ip6'),
  }
}

/** These addresses and their solicited-node multicast groups, which IPv6 derives from the last 24 bits. */
export function withQuestions(addresses: string[]): string[] {
  return addresses.flatMap(address => {
    // The address in canonical form, in groups of 16 bits; an empty group stands for omitted zeros.
    const groups = isIPv6(address) ? new URL(`http://[${address}]`).hostname.slice(1, -1).split(':') : []
    const [high, low] = groups.slice(-2).map(group => Number(`0x${group || 0}`))
    return high === undefined || low === undefined
      ? [address]
      : [address, `ff02::1:ff${(high % 256).toString(16).padStart(2, '0')}:${low.toString(16)}`]
  })
}
