// Blocks some ports between a node and its peers in both directions, like a firewall that drops packets silently.
import { quote } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import { faultStep, single, takes } from '../../fault-step.ts'
import { listed, message } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import { applyWithRollback, disarmByHand } from '../armed-undo.ts'
import { cardsOf, ways } from './partition/firewall.ts'
import { nft, nftTable, peerMatches } from './partition/nft.ts'
import { survey, type Plan } from './partition/survey.ts'
import { goneAndPassing, takeAway, plannedRules } from './partition/undoing.ts'
import { asRoot, proofOf, unlessOff } from '../on-node.ts'
import { anyLease } from '../planned.ts'
import { assumedLinks } from './partition/assumed.ts'
import { orInPod } from './in-pod.ts'

/** An overloaded node takes seconds to send a packet and to count it. */
const countedWithin = '20s'

/** `tcp 4372`, `udp 1719` */
export type Port = `${'tcp' | 'udp'} ${number}`

interface ClosedPorts {
  ports: Port[]
  /** found on the node by `prepare` */
  plan?: Plan
}

/**
 * Blocks ports between the node and its peers: `closePorts(node, ['tcp 4372'])`. It matches the source port as well as
 * the destination port. Clients are not affected.
 */
export function closePorts(node: NodeLike, ports: Port[]): Fault<ClosedPorts> {
  return {
    kind: 'close-ports',
    node: nameOf(node),
    parameters: { ports },
    title: message('fault.close-between-and-other-nodes', 'close {ports} between {node} and the other nodes', {
      ports: listed(ports),
      node: nameOf(node),
    }),
  }
}

const onNode: FaultKind<ClosedPorts> = {
  name: 'close-ports',
  what: 'Blocks some ports between a node and its peers, like a firewall that drops packets.',
  details: 'Established connections on those ports stall. All other traffic passes, and clients reach every port.',
  effect: () => 'hurt',
  drops: ({ ports }) => ({ direction: 'both', ports }),
  needs: ['root-shell', 'nft'],
  step: faultStep({
    parameters: { ports: takes.listOf(single('port', portOf)) },
    make: (node, { ports }) => closePorts(node, ports),
  }),

  async prepare({ ports }, node, context) {
    const plan = await survey({ peers: othersThan(node, context) }, node, context)
    await asRoot(node, `nft -c -f - <<'EOF'\n${rulesetFor(context.lease, ports, plan)}EOF`, context)
    return { ports, plan }
  },

  async inject({ ports, plan }, node, context) {
    const apply = `nft -f - <<'EOF'\n${rulesetFor(context.lease, ports, known(plan))}EOF`
    const undo = nft.end(context.lease, 'drop')
    await applyWithRollback(node, { apply, undo, describeUndo: 'the node opens the ports' }, context)
  },

  prove({ ports, plan }, node, context) {
    const peers = known(plan).links.flatMap(({ known }) => known?.peers ?? [])
    const counters = ports.flatMap(port => ways('both').map(way => ({ port, way, name: counterOf(port, way) })))
    return proofOf(
      eventually(
        'a test packet was dropped at every port, in both directions',
        async () => {
          const own = known(plan).links.flatMap(({ known }) => known?.own ?? [])
          await Promise.allSettled([
            asRoot(
              node,
              knocks(
                ports,
                peers.map(({ address }) => address),
              ),
              context,
            ),
            ...othersThan(node, context).map(peer => asRoot(peer, knocks(ports, own), context)),
          ])
          const counted = nft.counted(await asRoot(node, nft.counters(context.lease, 'drop'), context))
          const open = counters.filter(({ name }) => (counted.get(name) ?? 0) === 0)
          return {
            value: counted,
            satisfied: open.length === 0,
            observed:
              open.length === 0
                ? counters
                    .map(({ port, way, name }) => `${counted.get(name)} packets dropped ${way} at ${port}`)
                    .join(', ')
                : `nothing dropped yet ${open.map(({ port, way }) => `${way} at ${port}`).join(', ')}`,
          }
        },
        { within: countedWithin, every: '20ms', signal: context.signal },
      ),
    )
  },

  async inForce(_parameters, node, context) {
    const said = await unlessOff(node, context, () => asRoot(node, nft.whetherThere(context.lease, 'drop'), context))
    if (said === 'off') return { proven: true, evidence: `${node} is powered off, so no traffic passes` }
    return said.trim() === 'there'
      ? { proven: true, evidence: `the ports of ${node} are closed` }
      : { proven: false, why: `the ports of ${node} are no longer blocked (lease ${context.lease})` }
  },

  heal: (_parameters, node, context) => takeAway(nft.end(context.lease, 'drop'), node, context),

  async proveHealed({ plan }, node, context) {
    return plan
      ? goneAndPassing(nft.whetherThere(context.lease, 'drop'), plan, node, context)
      : { proven: true, evidence: 'it was never injected' }
  },

  plan({ ports }, node, target) {
    const links = assumedLinks({ peers: target.nodes.map(({ name }) => name) }, node, target)
    const begin = `nft -f - <<'EOF'\n${rulesetFor(anyLease, ports, links)}EOF`
    return plannedRules(node, { begin, counters: nft.counters(anyLease, 'drop'), end: nft.end(anyLease, 'drop') })
  },

  undo: (_parameters, node, lease) => `as root on ${node}: ${nft.undo(lease, 'drop')}; ${disarmByHand(lease)}`,
}

export const closePortsKind = orInPod(onNode)

function othersThan(node: string, { access }: FaultContext): string[] {
  return access.target.nodes.flatMap(({ name }) => (name === node ? [] : [name]))
}

function known(plan: Plan | undefined): Plan {
  if (!plan) throw new Error('the links of the node are not known: call prepare first')
  return plan
}

function counterOf(port: Port, way: 'in' | 'out'): string {
  return `${port.replace(' ', '_')}_${way}`
}

/** One chain per network card and direction. It drops only packets from or to one of these ports. */
export function rulesetFor(lease: string, ports: Port[], plan: Plan): string {
  const counters = ways('both').flatMap(way => ports.map(port => `  counter ${counterOf(port, way)} {\n  }\n`))
  const chains = cardsOf(plan).flatMap(({ cards }, index) =>
    ways('both').map(way => {
      const hook = way === 'in' ? 'ingress' : 'egress'
      // Dropping an outgoing packet returns an error to its sender. Forwarding it to the loopback device does not.
      const lose = way === 'in' ? 'drop' : 'fwd to "lo"'
      const rules = ports.flatMap(port => {
        const [protocol = '', number = ''] = port.split(' ')
        return (plan.peers ? peerMatches(plan.peers, way) : []).flatMap(match =>
          ['dport', 'sport'].map(
            end => `    ${match} ${protocol} ${end} ${number} counter name "${counterOf(port, way)}" ${lose}\n`,
          ),
        )
      })
      const devices = `devices = { ${cards.map(card => `"${card}"`).join(', ')} }`
      return `  chain ${way}_${index} {\n    type filter hook ${hook} ${devices} priority ${plan.priority}; policy accept;\n${rules.join('')}  }\n`
    }),
  )
  return `table ${nftTable(lease, 'drop')} {\n${[...counters, ...chains].join('')}}\n`
}

/** Sends a test packet to each port of each address. The port is blocked, so the attempt is abandoned at once. */
function knocks(ports: Port[], addresses: string[]): string {
  return ports
    .flatMap(port =>
      addresses.map(address => {
        const to = `/dev/${port.replace(' ', `/${address}/`)}`
        return `timeout 0.2 bash --norc -c ${quote(`echo haywire > ${to}`)} 2>/dev/null &`
      }),
    )
    .concat('wait; exit 0')
    .join('\n')
}

function portOf(typed: string): Port {
  const [, protocol, number = 0] = /^(tcp|udp)[ /](\d+)$/.exec(typed.toLowerCase()) ?? []
  if (Number(number) < 1 || Number(number) > 65_535) throw new RangeError('must be like `tcp 5432` or `udp 5405`')
  return `${protocol} ${Number(number)}` as Port
}
