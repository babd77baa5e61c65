// Plans a partition: finds a node's links, the one that Haywire connects through, and the peers on each.
import { normalized } from '../../text/ip-address.ts'
import { quote, type Access } from '../../access.ts'
import type { FaultContext } from '../../fault.ts'
import type { TargetNode } from '../../target.ts'
import { asRoot, type NodeAccess } from '../on-node.ts'
import { showTopology, Topology } from './topology.ts'

/** Runs before all other rules on a card. A later partition precedes earlier ones, so that each counts its packets. */
const firstPriority = -500
/** Timeout for a peer to send one packet, in ms. It is short if the caller waits, because the peer may be down. */
const peerLimitMs = { awaited: 2000, inBackground: 10_000 }

export type Direction = 'both' | 'in' | 'out'

/** What to block: networks by name (default: all), and peers (default: every host). */
export interface PartitionScope {
  from?: string[]
  peers?: string[]
}

export interface Plan {
  priority: number
  links: Link[]
  /** Haywire's SSH session, which healing needs: its two addresses, its ports (none in a container), and its gateway */
  ssh: { harness: string; own: string; ports: number[]; nextHop: string }
  /** the tunnel that our SSH session runs through, if a link that is to be cut may carry it */
  tunnelAtRisk?: string
  /** the addresses of the blocked peers; absent if all hosts are blocked */
  peers?: { addresses: string[]; macs: string[] }
  /** hosts that answered a ping on these links before the partition, and must do so again after it */
  answering: { node: string; address: string }[]
}

export interface Link {
  device: string
  /** for a bridge: the cards that lead out of the node, as opposed to those of its virtual machines */
  cards?: string[]
  /** our SSH session passes here */
  ours: boolean
  /** present if the target knows the link; only then can a test packet prove the partition on it */
  known?: { network: string; own: string; /** other nodes on it */ peers: { node: string; address: string }[] }
}

/** Inspects the node's links and pings its peers. The pings also fill the ARP caches. */
export async function survey({ from, peers }: PartitionScope, node: string, context: FaultContext): Promise<Plan> {
  const { access, signal } = context
  const [{ facts, topology, sessionDevices, tunnel }, macs] = await Promise.all([
    networkOf(node, context),
    Promise.all((peers ?? []).map(peer => asRoot(peer, 'cat /sys/class/net/*/address', context))),
  ])
  const own = targetNode(access, node)
  const others = access.target.nodes.filter(({ name }) => name !== node && (!peers || peers.includes(name)))
  for (const peer of peers ?? []) targetNode(access, peer)
  const linkAt = (device: string): Link => {
    const uplinks = topology.uplinksOf(device)
    const cards = uplinks.length > 0 ? uplinks : facts.cardsOf.get(device)
    const ours = sessionDevices.includes(device) || topology.carriesSession(device)
    return { device, ours, ...(cards ? { cards } : {}) }
  }
  const networks = from ?? Object.keys(own.addresses)
  const known = networks.map((network): Link => {
    const address = own.addresses[network]
    if (!address)
      throw new Error(
        `${node} has no address on the network ${network}; it has: ${Object.keys(own.addresses).join(', ')}`,
      )
    const device = facts.deviceOf.get(normalized(address))
    if (!device) throw new Error(`no link of ${node} has the address ${address} (${network})`)
    const there = others.flatMap(({ name, addresses }) =>
      addresses[network] ? [{ node: name, address: addresses[network] }] : [],
    )
    const link = linkAt(device)
    // A peer that is not on that network cannot prove anything there.
    return peers && there.length === 0 ? link : { ...link, known: { network, own: address, peers: there } }
  })
  const further = (from ? [] : facts.devices)
    .filter(device => !known.some(link => link.device === device) && !topology.isInternalBridge(device))
    .map(linkAt)
  const links = [...known, ...further]
  const risksTunnel = tunnel !== undefined && !peers && links.some(({ device }) => !sessionDevices.includes(device))
  const ports = own.ssh ? [...new Set([facts.ssh.port, own.ssh.port, ...(own.root ? [own.root.port] : [])])] : []
  const candidates = known.flatMap(({ known }) => known?.peers ?? [])
  const pings = candidates
    .map(({ address }) => `{ ping -n -q -c1 -W1 ${quote(address)} >/dev/null 2>&1 && echo ${quote(address)}; } &`)
    .join('\n')
  // Each sender sends one test packet in advance, which opens its connection and resolves its addresses.
  await Promise.allSettled(
    sendTo(
      known.flatMap(({ known }) => known ?? []),
      !peers,
      { access, signal },
    ),
  )
  const answered =
    candidates.length > 0 ? (await asRoot(node, `${pings}\nwait; exit 0`, { access, signal })).split('\n') : []
  return {
    priority: firstPriority - facts.cuts,
    links,
    ssh: { harness: facts.ssh.harness, own: facts.ssh.own, ports, nextHop: facts.nextHop },
    ...(risksTunnel ? { tunnelAtRisk: tunnel } : {}),
    ...(peers
      ? {
          peers: {
            addresses: others.flatMap(({ addresses }) => Object.values(addresses)),
            macs: macs
              .flatMap(text => text.split('\n'))
              .filter(mac => /^(?!00(:00)+$)[0-9a-f]{2}(:[0-9a-f]{2}){5}$/.test(mac)),
          },
        }
      : {}),
    answering: candidates.filter(({ address }) => answered.includes(address)),
  }
}

/** Throws if cutting these links could cut our own session, which no rule can spare inside a tunnel. */
export function requireSessionSurvives({ tunnelAtRisk }: Plan, node: string): void {
  if (tunnelAtRisk !== undefined) throw new Error(describeTunnel(tunnelAtRisk, node))
}

/** Why the node cannot safely be cut off from everything; undefined if it can. */
export async function whyNotIsolate(node: string, context: NodeAccess): Promise<string | undefined> {
  const { tunnel } = await networkOf(node, context)
  return tunnel === undefined ? undefined : describeTunnel(tunnel, node)
}

function describeTunnel(tunnel: string, node: string): string {
  return `Haywire reaches ${node} through the tunnel ${tunnel}, so a network fault on another device could lock it out. Connect to an address outside the tunnel`
}

export async function networkOf(
  node: string,
  context: NodeAccess,
): Promise<{ facts: Survey; topology: Topology; sessionDevices: string[]; tunnel: string | undefined }> {
  const seen = await asRoot(
    node,
    `: "\${SSH_CONNECTION:=$HAYWIRE_CONNECTION}"; echo "ssh $SSH_CONNECTION"; ip -o addr; ${showPorts} echo "route $(ip -o route get "\${SSH_CONNECTION%% *}")"; nft list tables 2>/dev/null\n${showTopology}; :`,
    context,
  )
  const facts = parseSurvey(seen, node)
  const sessionDevices = [facts.sshDevice, facts.deviceOf.get(facts.ssh.own) ?? facts.sshDevice]
  const topology = new Topology(seen, sessionDevices)
  return { facts, topology, sessionDevices, tunnel: topology.sessionPath.find(({ tunnel }) => tunnel)?.name }
}

function targetNode({ target }: Access, name: string): TargetNode {
  const found = target.nodes.find(node => node.name === name)
  if (!found) throw new Error(`unknown node ${name}; valid nodes: ${target.nodes.map(({ name }) => name).join(', ')}`)
  return found
}

interface Survey {
  /** how many partitions Haywire already has on the node */
  cuts: number
  ssh: { harness: string; own: string; port: number }
  nextHop: string
  sshDevice: string
  /** every link with an address that others can reach */
  devices: string[]
  deviceOf: Map<string, string>
  /** by bridge, the ports that do not belong to a virtual machine */
  cardsOf: Map<string, string[]>
}

/** A virtual machine's card is a tun or tap device. */
const showPorts =
  'for port in /sys/class/net/*/brport; do card=${port%/brport}; if [ -e $port ] && [ ! -e $card/tun_flags ]; then echo "port ${card##*/} $(basename "$(readlink $port/bridge)")"; fi; done;'

export function parseSurvey(text: string, node: string): Survey {
  // Rules cannot name a link-local address such as fe80::1%eth0.
  const [, harness, own, port] = /^ssh ([0-9a-f.:]+) \d+ ([0-9a-f.:]+) (\d+)$/m.exec(text) ?? []
  if (!harness || !own || !port)
    throw new Error(
      `${node} must be reached by SSH at one of its own addresses, ` +
        `so that the partition can spare that session; it reports: ${/^ssh.*$/m.exec(text)?.[0] ?? text}`,
    )
  const route = /^route (.*)$/m.exec(text)?.[1] ?? ''
  const sshDevice = / dev (\S+)/.exec(route)?.[1]
  if (!sshDevice || sshDevice === 'lo')
    throw new Error(`${node} reports no route to this host at ${harness}: ${route || text}`)
  const addresses = [...text.matchAll(/^\d+: (\S+?)(?:@\S+)?\s+inet6? ([0-9a-f.:]+)(?:\/\d+)? /gm)].map(
    ([, device = '', address = '']) => ({ device, address }),
  )
  const ports = [...text.matchAll(/^port (\S+) (\S+)$/gm)].map(([, card = '', bridge = '']) => ({ card, bridge }))
  const reachable = addresses.filter(({ device, address }) => device !== 'lo' && !address.startsWith('fe80:'))
  return {
    cuts: text.match(/^table (?:netdev|inet) haywire_/gm)?.length ?? 0,
    ssh: { harness, own, port: Number(port) },
    nextHop: / via (\S+)/.exec(route)?.[1] ?? harness,
    sshDevice,
    devices: [...new Set(reachable.map(({ device }) => device))],
    deviceOf: new Map(reachable.map(({ device, address }) => [address, device])),
    cardsOf: new Map(
      ports.map(({ bridge }) => [bridge, ports.filter(port => port.bridge === bridge).map(({ card }) => card)]),
    ),
  }
}

/**
 * Sends test packets to the node on each link: from every peer, and from this host unless only peers are blocked.
 * A caller that repeats this without waiting passes the same `busy` each time. A peer then has more time, and is asked
 * again only after its last command has ended, since more commands would slow a slow one down further.
 */
export function sendTo(
  links: NonNullable<Link['known']>[],
  fromHere: boolean,
  { access, signal }: Pick<FaultContext, 'access' | 'signal'>,
  busy?: Set<string>,
): Promise<unknown>[] {
  const senders = [...new Set(links.flatMap(({ peers }) => peers.map(({ node }) => node)))]
  const timeoutMs = busy ? peerLimitMs.inBackground : peerLimitMs.awaited
  const fromPeers = senders.flatMap(sender => {
    if (busy?.has(sender)) return []
    busy?.add(sender)
    const addresses = links.filter(({ peers }) => peers.some(({ node }) => node === sender)).map(({ own }) => own)
    const sent = access.root(sender).run(packets(addresses), { signal, timeoutMs })
    return sent.finally(() => busy?.delete(sender))
  })
  return fromHere ? [...fromPeers, ...links.map(({ own }) => access.sendPacket(own))] : fromPeers
}

/** Sends one UDP datagram to the discard port of each address. Errors are ignored: delivery is meant to fail. */
export function packets(addresses: string[]): string {
  if (addresses.length === 0) return ':'
  const send = 'echo haywire > /dev/udp/$address/9'
  const all = addresses.map(quote).join(' ')
  // Skip the rc file, which bash reads if its input is a socket, and which may be slow.
  return `{ if [ -n "$BASH_VERSION" ]; then for address in ${all}; do ${send}; done; else bash --norc -c 'for address; do ${send}; done' - ${all}; fi; } 2>/dev/null || :`
}
