// The variants of the Expressway twin: its peers and their addresses.
import type { UnfitReason } from '../../harness/systems/expressway/target.ts'
import type { Variant, Lab } from '../twin.ts'

/** The domain, like the first peers' names and addresses, comes from the product's documentation. */
export const domain = 'apolo.local'
const firstHost = 15
/** The last octets of the DNS and NTP servers. */
const servers = { dns: 53, ntp: 123 }

interface ExpresswayVariant extends Variant {
  /** Expressway-C (inside an organization) or Expressway-E (at its edge) */
  role: 'C' | 'E'
  platform: 'Medium' | 'Small'
  /** the peers that are clustered from the first boot; a scenario may add the others */
  clustered: readonly string[]
  /** how often a peer copies the primary's configuration */
  cycleS: number
  version: string
  /** the transport of SIP endpoints; default: TCP */
  endpointsBy?: 'udp'
  /** what the peer address fields contain */
  knownBy: 'name' | 'address'
  /** by machine, what prevents it from joining a cluster or being reset */
  unfit?: Readonly<Record<string, UnfitReason>>
}

function expresswayC(count: number): ExpresswayVariant {
  const nodes = namesOf('expc', count)
  return { ...usual, nodes, clustered: nodes, networks: { public: { hosts: { ...hostsOf(nodes), ...servers } } } }
}

/** Each has two network cards: LAN 1 for the internal network and the peers, LAN 2 for external clients. */
function expresswayE(count: number): ExpresswayVariant {
  const nodes = namesOf('expe', count)
  const networks = { public: { hosts: { ...hostsOf(nodes), ...servers } }, lan2: { hosts: hostsOf(nodes) } }
  return { ...usual, role: 'E', nodes, clustered: nodes, networks }
}

const usual = { role: 'C', platform: 'Medium', knownBy: 'name', cycleS: 10, version: 'X14.2.5' } as const

function namesOf(kind: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${kind}0${index + 1}`)
}

function hostsOf(names: string[]): Record<string, number> {
  return Object.fromEntries(names.map((name, index) => [name, firstHost + index]))
}

/** The capacities are those of this version. From X14.2 on, Cisco's guides have others. */
const sized = { version: 'X14.0.1' } as const

/** Peers beyond the fourth add no capacity. Six peers test that, and the loss of several at once. */
export const variants = {
  'two-peers': expresswayC(2),
  'one-peer': expresswayC(1),
  'three-peers': expresswayC(3),
  'four-peers': { ...expresswayC(4), ...sized, endpointsBy: 'udp' },
  'six-peers': { ...expresswayC(6), ...sized },
  'expressway-e': expresswayE(2),
  'small-peers': { ...expresswayC(2), ...sized, platform: 'Small' },
  /** the real product's replication interval */
  'two-minutes': { ...expresswayC(2), cycleS: 120 },
  /** on this version, a factory reset keeps the certificates */
  'before-x12-6': { ...expresswayC(2), version: 'X12.5.9' },
  'by-address': { ...expresswayC(3), knownBy: 'address' },
  fresh: { ...expresswayC(2), unfit: { expc01: 'never upgraded', expc02: 'never upgraded' } },
  'new-machines': { ...expresswayC(6), ...sized, clustered: [] },
  mismatched: {
    ...expresswayC(6),
    clustered: ['expc01'],
    unfit: {
      expc02: 'version',
      expc03: 'platform',
      expc04: 'role',
      expc05: 'name server',
      expc06: 'time server',
    },
  },
} satisfies Record<string, ExpresswayVariant>

export function variantOf({ demonstration }: Pick<Lab, 'demonstration'>): ExpresswayVariant {
  return variants[demonstration as keyof typeof variants]
}

export function peersOf(lab: Pick<Lab, 'demonstration'>): readonly string[] {
  return variantOf(lab).nodes
}

/** Whether some machines are not members of the cluster. */
export function isScattered(lab: Pick<Lab, 'demonstration'>): boolean {
  const { nodes, clustered } = variantOf(lab)
  return clustered.length < nodes.length
}

/** Its address on each of its networks. */
export function addressesOf(peer: string, lab: Pick<Lab, 'demonstration' | 'address'>): Record<string, string> {
  const networks = Object.keys(variantOf(lab).networks)
  return Object.fromEntries(networks.map(network => [network, lab.address(peer, network)]))
}

/** The network on which SIP endpoints connect. */
export function clientsOf(lab: Pick<Lab, 'demonstration'>): string {
  return variantOf(lab).role === 'E' ? 'lan2' : 'public'
}

/** The FQDN by which the other peers know it, and which its certificate names. */
export function fullName(peer: string): string {
  return `${peer}.${domain}`
}
