// Partitions with iptables, for nodes without nft. It adds its own chains before all other rules and changes no
// existing rule.
import { isLinkLocal } from './addresses.ts'
import { findBypass } from './bypass.ts'
import {
  byFamily,
  cardsOf,
  familyOf,
  floatingOf,
  isBridge,
  sparesSession,
  ways,
  withQuestions,
  type Card,
  type Cut,
  type Firewall,
} from './firewall.ts'
import type { PeerSelection } from './peers.ts'

/** One program for each address family. Their rules differ only in neighbour discovery, for which IPv4 uses ARP. */
const programs = { ip: 'iptables', ip6: 'ip6tables' } as const
type Family = keyof typeof programs

/** Dropping an outgoing packet returns EPERM to its sender. A queue without a reader discards it silently. */
const unreadQueue = 50_009
const lose = { in: 'DROP', out: `NFQUEUE --queue-num ${unreadQueue}` }

export const iptables: Firewall = {
  name: 'iptables',
  shortOf: manner =>
    manner === 'drop' ? 'iptables does not block ARP, raw packets, or bridged traffic to virtual machines' : undefined,
  check: cut =>
    [
      `if grep -qs '^ *${unreadQueue} ' /proc/net/netfilter/nfnetlink_queue; then echo 'somebody reads the queue ${unreadQueue}' >&2; exit 1; fi`,
      ...namedFamilies(cut).map(family => whetherAble(cut, programs[family])),
    ].join('\n'),
  begin: cut => {
    const { lease, direction } = cut
    const named = namedFamilies(cut)
    const chains = (family: Family): string[] =>
      ways(direction).flatMap(way => {
        const program = programs[family]
        const rules = cardsOf(cut.plan).flatMap(card => rulesOf(cut, way, family, card))
        return rules.length === 0
          ? []
          : [
              `${program} -w -N ${chain(lease, way)}`,
              ...rules.map(rule => `${program} -w -A ${chain(lease, way)} ${rule}`),
              ...hooks[way].map(hook => `${program} -w -I ${hook} 1 -j ${chain(lease, way)}`),
            ]
      })
    return [
      'set -e',
      ...chains('ip'),
      // Block IPv6 even if the target knows no IPv6 address with which to prove it.
      ...(named.includes('ip6') || chains('ip6').length === 0
        ? chains('ip6')
        : ['if command -v ip6tables >/dev/null && ip6tables -w -nL >/dev/null 2>&1; then', ...chains('ip6'), 'fi']),
    ].join('\n')
  },
  end: lease =>
    (['in', 'out'] as const)
      .flatMap(way =>
        ['iptables', 'ip6tables'].map(
          tool => `if command -v ${tool} >/dev/null && ${tool} -w -nL ${chain(lease, way)} >/dev/null 2>&1; then
  for hook in ${hooks[way].join(' ')}; do while ${tool} -w -D $hook -j ${chain(lease, way)} 2>/dev/null; do :; done; done
  { ${tool} -w -F ${chain(lease, way)} && ${tool} -w -X ${chain(lease, way)}; } || exit 1
fi`,
        ),
      )
      .join('\n'),
  // A chain that nothing jumps to cuts nothing.
  whetherThere: lease => `rules=$(iptables -w -S && { ip6tables -w -S 2>/dev/null || :; }) || exit 1
if printf '%s\\n' "$rules" | grep -qE '^-A (INPUT|OUTPUT|FORWARD) -j HAYWIRE_${lease}_'; then echo there; fi`,
  bypass: {
    list: 'for tool in iptables ip6tables; do $tool -w -S 2>/dev/null | sed "s/^/$tool /"; done',
    find: (text, cut) => bypassOf(text, cut, 'ip') ?? bypassOf(text, cut, 'ip6'),
  },
  counters: lease =>
    `for tool in iptables ip6tables; do $tool -w -nvxL 2>/dev/null | sed -n '/^Chain HAYWIRE_${lease}_/,/^$/p'; done`,
  counted: text => {
    // iptables expands a rule with several addresses into several rules.
    const counts = new Map<string, number>()
    for (const [, count, name = ''] of text.matchAll(/^\s*(\d+)\s.*\/\* ((?:packets|questions)_\w+) \*\//gm))
      counts.set(name, (counts.get(name) ?? 0) + Number(count))
    return counts
  },
  undo: lease =>
    `iptables -D INPUT -j ${chain(lease, 'in')}; iptables -D FORWARD -j ${chain(lease, 'in')}; iptables -F ${chain(lease, 'in')}; iptables -X ${chain(lease, 'in')}; the same with OUTPUT and ${chain(lease, 'out')}; and all of it with ip6tables`,
}

/** A published port of a container passes only FORWARD. */
const hooks = { in: ['INPUT', 'FORWARD'], out: ['OUTPUT', 'FORWARD'] } as const

/** A chain's name may have 28 characters. */
function chain(lease: string, way: 'in' | 'out' | 'check'): string {
  return `HAYWIRE_${lease}_${way.toUpperCase()}`
}

function bypassOf(text: string, cut: Cut, family: Family): string | undefined {
  const program = programs[family]
  const listing = text
    .split('\n')
    .flatMap(line => (line.startsWith(`${program} `) ? line.slice(program.length + 1) : []))
  // A node without IPv6 needs no ip6tables.
  if (listing.length === 0 && !namedFamilies(cut).includes(family)) return undefined
  const [bypass] = ways(cut.direction)
    .filter(way => cardsOf(cut.plan).some(card => rulesOf(cut, way, family, card).length > 0))
    .flatMap(way => hooks[way].flatMap(hook => findBypass(listing, { hook, own: chain(cut.lease, way) }) ?? []))
  return bypass && `${program}: ${bypass}`
}

/** Tests the kernel's support in a separate chain that nothing jumps to. */
function whetherAble(cut: Cut, program: string): string {
  const probe = chain(cut.lease, 'check')
  const byMac = cut.plan.peers?.macs.slice(0, 1).map(mac => `${program} -w -A ${probe} ${fromMac(mac)}`) ?? []
  const asked = ways(cut.direction).map(
    way => `${program} -w -A ${probe} -p udp --dport 9 -m comment --comment probe -j ${verb(cut, way)}`,
  )
  return `${program} -w -F ${probe} 2>/dev/null; ${program} -w -X ${probe} 2>/dev/null
${program} -w -N ${probe} || exit 1
${[...asked, ...byMac].join(' && ')}; able=$?
${program} -w -F ${probe}; ${program} -w -X ${probe}
[ $able = 0 ] || exit $able`
}

/** Always IPv4, and IPv6 if there is an IPv6 address to block. Even IPv4-only clusters have link-local ones. */
function namedFamilies({ plan: { links, peers } }: Cut): Family[] {
  const addresses = [...links.flatMap(({ known }) => known?.own ?? []), ...(peers?.addresses ?? [])]
  return byFamily(addresses).ip6.some(address => !isLinkLocal(address)) ? ['ip', 'ip6'] : ['ip']
}

function rulesOf(cut: Cut, way: 'in' | 'out', family: Family, card: Card): string[] {
  const { device, known } = card
  const { ssh, peers } = cut.plan
  if (peers && byFamily(peers.addresses)[family].length === 0) return []
  const [here, there] = way === 'in' ? ['-d', '-s'] : ['-s', '-d']
  const lost = `-j ${verb(cut, way)}`
  const proofs = known
    .filter(({ own }) => familyOf(own) === family)
    .flatMap(({ index, own, neighbours }) => [
      `${here} ${own} -p udp --dport 9${peers ? ` ${there} ${neighbours.join(',')}` : ''} -m comment --comment packets_${way}_${index} ${lost}`,
      // A firewall on the way may stop the test packet, but not the cluster's own.
      ...(way === 'in' && neighbours.length > 0
        ? [`-d ${own} -s ${neighbours.join(',')} -m comment --comment packets_in_${index} ${lost}`]
        : []),
      // A host without the neighbour's MAC address looks it up before sending the test packet. IPv4 uses ARP.
      ...(family === 'ip6' && cut.manner === 'drop' && neighbours.length > 0
        ? [
            `-s ${(way === 'in' ? neighbours : [own]).join(',')} -d ${withQuestions(way === 'in' ? [own] : neighbours).join(',')} -p icmpv6 --icmpv6-type neighbour-solicitation -m comment --comment questions_${way}_${index} ${lost}`,
          ]
        : []),
    ])
  const ownSsh = ssh.ports.map(
    port =>
      `${here} ${ssh.own} ${there} ${ssh.harness} -p tcp ${way === 'in' ? '--dport' : '--sport'} ${port} -j RETURN`,
  )
  const sshPasses = sparesSession(cut.plan, card) && familyOf(ssh.own) === family
  return [
    ...(sshPasses ? ownSsh : []),
    ...(isBridge(card) ? [`${way === 'in' ? '-o' : '-i'} ${device} -j RETURN`] : []),
    // The ICMP errors of a rejection must still get out.
    ...(cut.manner === 'reject' && way === 'out' ? [`${unreachable[family]} -j RETURN`] : []),
    ...(family === 'ip6' && (cut.manner === 'reject' || sshPasses) ? discovery : []),
    ...proofs,
    ...(peers?.serverPorts ?? []).map(port => `-p tcp ${way === 'in' ? '--sport' : '--dport'} ${port} ${lost}`),
    ...(peers ? peerMatches(peers, way, family).map(match => `${match} ${lost}`) : [lost]),
  ].map(rule => `${way === 'in' ? '-i' : '-o'} ${device} ${rule}`)
}

/** iptables cannot match the MAC address of an outgoing packet. */
function peerMatches(peers: PeerSelection, way: 'in' | 'out', family: Family): string[] {
  const fixed = byFamily(peers.addresses)[family]
  const floating = floatingOf(peers, family)
  if (way === 'in') return [`-s ${[...fixed, ...(floating?.addresses ?? [])].join(',')}`, ...peers.macs.map(fromMac)]
  return [
    `-d ${withQuestions(fixed).join(',')}`,
    ...(floating ? [`-s ${floating.own.join(',')} -d ${floating.addresses.join(',')}`] : []),
  ]
}

function fromMac(mac: string): string {
  return `-m mac --mac-source ${mac}`
}

const unreachable = {
  ip: '-p icmp --icmp-type destination-unreachable',
  ip6: '-p icmpv6 --icmpv6-type destination-unreachable',
}
/** Neighbour discovery, the IPv6 equivalent of ARP. */
const discovery = [
  'router-solicitation',
  'router-advertisement',
  'neighbour-solicitation',
  'neighbour-advertisement',
].map(type => `-p icmpv6 --icmpv6-type ${type} -j RETURN`)

function verb({ manner }: Cut, way: 'in' | 'out'): string {
  return manner === 'drop' ? lose[way] : 'REJECT'
}
