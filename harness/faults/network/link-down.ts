// Takes a node's network interface down (`ip link set down`). Unlike a partition, this removes its routes and is
// visible to every process on the node.
import { nameOf, type NodeLike } from '../../cluster.ts'
import { message, nested } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import type { Fault, FaultContext } from '../../fault.ts'
import { faultStep, takes } from '../../fault-step.ts'
import { putBackRoutes, readRoutes, showRoutes } from '../../host/routes.ts'
import { applyWithRollback, disarm, disarmByHand, proofIfOffOrArmed } from '../armed-undo.ts'
import { passing } from './partition/passing.ts'
import { hasRoot, orByPorts, type ByPorts, type LastingKind } from './partition/ports.ts'
import { requireSessionSurvives, survey, whyNotIsolate, type Plan } from './partition/survey.ts'
import { asRoot, proofOf, unlessOff } from '../on-node.ts'
import { rootRuns, armedRuns } from '../planned.ts'
import { deviceOn } from './partition/assumed.ts'

/** The link is down as soon as the command returns. */
const downWithin = '5s'

interface LinkDown extends ByPorts {
  network: string
  /** found on the node before */
  found?: {
    device: string
    answering: Plan['answering']
    /** those that the kernel does not restore when the link comes up */ routes: string[]
    /** IPv6 addresses with prefix lengths, which the kernel drops with the link; absent in old journals */
    addresses?: string[]
  }
}

/** Takes down the node's interface on a network (`ip link set down`), which also removes its routes. */
export function linkDown(node: NodeLike, network: string): Fault<LinkDown> {
  return {
    kind: 'link-down',
    node: nameOf(node),
    // Network names are case-insensitive, as in target files.
    parameters: { network: network.toLowerCase() },
    title: message('fault.link-to-network-goes-down', 'take down the link of {node} to the network {network}', {
      node: nameOf(node),
      network: nested(network),
    }),
  }
}

const onNode: LastingKind<LinkDown> = {
  name: 'link-down',
  what: "Takes one of a node's network interfaces down.",
  details:
    'The kernel keeps IPv4 addresses, and drops IPv6 addresses and routes; healing restores them. Refused for the ' +
    'interface that Haywire connects through, and if the product is known not to recover. Without a root shell, ' +
    "the target's `network` commands disable the switch port instead.",
  effect: () => 'hurt',
  needs: ['root-shell'],
  step: faultStep({
    parameters: { network: takes.network },
    make: (node, { network }) => linkDown(node, network),
  }),
  hazards: () => [whyNotIsolate],

  async prepare({ network }, node, context) {
    const plan = await survey({ from: [network] }, node, context)
    requireSessionSurvives(plan, node)
    const [link] = plan.links
    if (!link) throw new Error(`${node} has no link to the network ${network}`)
    if (link.ours)
      throw new Error(`Haywire reaches ${node} through ${link.device}, and could not bring that link up again`)
    if ((await inspect(link.device, node, context)).down)
      throw new Error(`${link.device} of ${node} is already down before the fault`)
    await requireNoRoutesAbove(link.device, node, context)
    // Dynamic addresses come back by themselves.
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
    if (!found) throw new Error('the link is not known: call prepare first')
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
    if (sample === 'off') return { proven: true, evidence: `${node} is powered off, so no traffic passes` }
    return sample.down ? { proven: true, evidence: sample.said } : { proven: false, why: sample.said }
  },

  async heal({ found }, node, context) {
    if (!found) return
    await unlessOff(node, context, () =>
      asRoot(node, `(set -e\n${up(found)}) || exit 1\n${disarm(context.lease)}`, context),
    )
  },

  async proveHealed({ found }, node, context) {
    if (!found) return { proven: true, evidence: 'it was never injected' }
    const early = await proofIfOffOrArmed(node, context)
    if (early) return early
    const { down, said } = await inspect(found.device, node, context)
    if (down) return { proven: false, why: said }
    const routes = await routesOf(found.device, node, context)
    const missing = found.routes.filter(route => !routes.includes(route))
    return missing.length > 0
      ? { proven: false, why: `${found.device} of ${node} is up, but lacks the route ${missing.join(' and ')}` }
      : passing(said, found.answering, node, context)
  },

  plan({ network }, node) {
    const device = deviceOn(network)
    return {
      do: armedRuns(node, `ip link set dev ${device} down`),
      proof: [rootRuns(node, `cat /sys/class/net/${device}/flags`)],
      undo: [rootRuns(node, `ip link set dev ${device} up, and restore its routes and IPv6 addresses`)],
    }
  },

  undo: ({ found }, node, lease) =>
    `as root on ${node}: ${found ? up(found).replaceAll('\n', '; ') : 'ip link set dev DEVICE up'}; ${disarmByHand(lease)}`,
}

export const linkDownKind = orByPorts(onNode, { able: hasRoot, networks: ({ network }) => [network] })

/** Idempotent shell commands that bring the link up. */
function up({ device, routes, addresses = [] }: NonNullable<LinkDown['found']>): string {
  return [
    `ip link set dev ${device} up`,
    // No other host has taken the addresses meanwhile, so skip duplicate address detection.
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
  return readRoutes(await asRoot(node, `${showRoutes(device, 6)}; ${showRoutes(device)}`, context))
}

async function inspect(device: string, node: string, context: FaultContext): Promise<{ down: boolean; said: string }> {
  const flags = Number((await asRoot(node, `cat /sys/class/net/${device}/flags`, context)).trim())
  // IFF_UP of net/if.h.
  const down = (flags & 1) === 0
  return { down, said: `${device} of ${node} is ${down ? 'down' : 'up'}` }
}
