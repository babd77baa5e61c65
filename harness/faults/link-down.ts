// A network card of a node is switched off (ip link set down): unlike a pulled cable, its routes go as well, and
// everybody on that node who looks knows.
import { nameOf, type NodeLike } from '../cluster.ts'
import { message, nested } from '../message.ts'
import { eventually } from '../time/eventually.ts'
import type { Fault, FaultContext } from '../fault.ts'
import { putBackRoutes, readRoutes, showRoutes } from '../host/routes.ts'
import { applyWithRollback, disarm, disarmByHand, whetherArmed } from './armed-undo.ts'
import { passing } from './cut/passing.ts'
import { hasRoot, orByPorts, type ByPorts, type LastingKind } from './cut/ports.ts'
import { requireSessionSurvives, survey, type Plan } from './cut/survey.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from './on-node.ts'

/** A link goes down with the command itself. */
const downWithin = '5s'

interface LinkDown extends ByPorts {
  network: string
  /** found on the node before */
  found?: {
    device: string
    answering: Plan['answering']
    /** those that nobody puts back by itself when the link comes up */ routes: string[]
    /** of IPv6, with their prefix lengths: the kernel drops them with the link; in a journal of before that, none */
    addresses?: string[]
  }
}

/** Takes down the node's interface on a network (`ip link set down`), which also removes its routes. */
export function linkDown(node: NodeLike, network: string): Fault<LinkDown> {
  return {
    kind: 'link-down',
    node: nameOf(node),
    // As target files are read.
    parameters: { network: network.toLowerCase() },
    title: message('fault.link-to-network-goes-down', "{node}'s link to the network {network} goes down", {
      node: nameOf(node),
      network: nested(network),
    }),
  }
}

const onNode: LastingKind<LinkDown> = {
  name: 'link-down',
  what: 'A network card of a node is switched off.',
  details:
    'The kernel knows at once; it keeps IPv4 addresses and drops IPv6 addresses and routes. Healing puts back what the kernel does not. Never the card by which the node is reached, and not where the product is known not to recover. Without a root shell, commands of the target take the carrier away at the switch.',
  effect: () => 'hurt',
  needs: ['root-shell'],

  async prepare({ network }, node, context) {
    const plan = await survey({ from: [network] }, node, context)
    requireSessionSurvives(plan, node)
    const [link] = plan.links
    if (!link) throw new Error(`${node} has no link to the network ${network}`)
    if (link.ours)
      throw new Error(
        `${link.device} of ${node} is the link by which it is reached: when that is down nobody can bring it up again`,
      )
    if ((await inspect(link.device, node, context)).down)
      throw new Error(`${link.device} of ${node} is down already, and not by us`)
    await requireNoRoutesAbove(link.device, node, context)
    // Those that came by themselves (dynamic) do so again.
    const addresses = await asRoot(node, `ip -6 -o addr show dev ${link.device} scope global permanent`, context)
    return {
      network,
      found: {
        device: link.device,
        answering: plan.answering,
        routes: await routesOf(link.device, node, context),
        addresses: [...addresses.matchAll(/ inet6 (\S+)/g)].map(([, address = '']) => address),
      },
    }
  },

  async inject({ found }, node, context) {
    if (!found) throw new Error('the link is not known: prepare comes first')
    const apply = `ip link set dev ${found.device} down`
    await applyWithRollback(node, { apply, undo: up(found), describeUndo: 'the node brings its link up' }, context)
  },

  prove: ({ found }, node, context) =>
    proofOf(
      eventually(
        `the link of ${node} is down`,
        async () => {
          const { down, said } = await inspect(found?.device ?? '', node, context)
          return { value: said, satisfied: down, observed: said }
        },
        { within: downWithin, every: '20ms', signal: context.signal },
      ),
    ),

  async inForce({ found }, node, context) {
    const sample = await unlessOff(node, context, () => inspect(found?.device ?? '', node, context))
    if (sample === 'off') return { proven: true, evidence: `${node} has no power: nothing passes` }
    return sample.down ? { proven: true, evidence: sample.said } : { proven: false, why: sample.said }
  },

  async heal({ found }, node, context) {
    if (!found) return
    await unlessOff(node, context, () =>
      asRoot(node, `(set -e\n${up(found)}) || exit 1\n${disarm(context.lease)}`, context),
    )
  },

  async proveHealed({ found }, node, context) {
    if (!found) return { proven: true, evidence: 'it was never done' }
    const armed = await unlessOff(node, context, () => asRoot(node, whetherArmed(context.lease), context))
    if (armed === 'off') return goneWithPower
    if (armed.trim() !== '') return { proven: false, why: `the undo on ${node} is still armed` }
    const { down, said } = await inspect(found.device, node, context)
    if (down) return { proven: false, why: said }
    const routes = await routesOf(found.device, node, context)
    const missing = found.routes.filter(route => !routes.includes(route))
    return missing.length > 0
      ? { proven: false, why: `${found.device} of ${node} is up, but lacks the route ${missing.join(' and ')}` }
      : passing(said, found.answering, node, context)
  },

  undo: ({ found }, node, lease) =>
    `as root on ${node}: ${found ? up(found).replaceAll('\n', '; ') : 'ip link set dev DEVICE up'}; ${disarmByHand(lease)}`,
}

export const linkDownKind = orByPorts(onNode, { able: hasRoot, networks: ({ network }) => [network] })

/** Shell commands; they may be repeated. */
function up({ device, routes, addresses = [] }: NonNullable<LinkDown['found']>): string {
  return [
    `ip link set dev ${device} up`,
    // Nobody else has taken them meanwhile: they need not be tried out first.
    ...addresses.map(address => `ip -6 address replace ${address} dev ${device} nodad`),
    putBackRoutes(device, routes),
  ].join('\n')
}

/** A VLAN goes down with its card and loses its routes, which the healing would not put back. */
async function requireNoRoutesAbove(device: string, node: string, context: FaultContext): Promise<void> {
  const listed = await asRoot(node, `ls /sys/class/net/${device}`, context)
  for (const [, upper = ''] of listed.matchAll(/^upper_(.+)$/gm)) {
    const routes = await routesOf(upper, node, context)
    if (routes.length > 0)
      throw new Error(`${upper} of ${node} is stacked on ${device}, and would lose its routes: ${routes.join('; ')}`)
  }
}

async function routesOf(device: string, node: string, context: FaultContext): Promise<string[]> {
  const ofIpv6 = `ip -6 route show dev ${device} | grep -vE ' proto (kernel|ra) '`
  return readRoutes(await asRoot(node, `${ofIpv6}; ${showRoutes(device)}`, context))
}

async function inspect(device: string, node: string, context: FaultContext): Promise<{ down: boolean; said: string }> {
  const flags = Number((await asRoot(node, `cat /sys/class/net/${device}/flags`, context)).trim())
  // IFF_UP of net/if.h.
  const down = (flags & 1) === 0
  return { down, said: `${device} of ${node} is ${down ? 'down' : 'up'}` }
}
