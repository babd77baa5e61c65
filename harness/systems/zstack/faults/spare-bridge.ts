// Adds an unused bridge to a node, with or without a link, to test that the HA suite's installer tells the two apart.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { rootRuns } from '../../../faults/planned.ts'

/** The name of the bridge that `spareBridge` adds. */
export const spareBridgeName = 'haywire0'
/** The ends of a veth pair. Both are on the node, and one is a port of the bridge. */
const ends = [`${spareBridgeName}a`, `${spareBridgeName}b`] as const
/** If `ip` cannot disable the forward delay, a bridge waits 15 s before it uses a port. */
const linkedWithin = '25s'

interface SpareBridge {
  linked: boolean
}

/** Adds an unused network bridge to a node, with or without a link. */
export function spareBridge(node: NodeLike, { linked }: SpareBridge): Fault<SpareBridge> {
  return {
    kind: 'spare-bridge',
    node: nameOf(node),
    parameters: { linked },
    title: linked
      ? message('step.spare-bridge-with-link', 'a spare bridge {bridge} with a link on {node}', {
          bridge: spareBridgeName,
          node,
        })
      : message('step.spare-bridge-without-link', 'a spare bridge {bridge} without a link on {node}', {
          bridge: spareBridgeName,
          node,
        }),
  }
}

export const spareBridgeKind: FaultKind<SpareBridge> = {
  name: 'spare-bridge',
  what: 'Adds an unused bridge to a node, with or without a link.',
  effect: () => 'unharmed',
  needs: ['root-shell'],
  step: faultStep({
    parameters: { link: takes.oneOf('up', 'down') },
    make: (node, { link }) => spareBridge(node, { linked: link === 'up' }),
  }),

  async prepare(parameters, node, context) {
    if ((await linkOf(node, context)) !== 'none')
      throw new Error(`${node} already has an interface named ${spareBridgeName}`)
    return parameters
  },

  async inject({ linked }, node, context) {
    await asRoot(node, creation(linked), context)
  },

  prove: ({ linked }, node, context) =>
    proofOf(
      eventually(
        `${spareBridgeName} of ${node} is ${linked ? 'linked' : 'not linked'}`,
        async () => {
          const link = await linkOf(node, context)
          return { value: link, satisfied: link === (linked ? 'yes' : 'no'), observed: `Link detected: ${link}` }
        },
        { within: linkedWithin, every: '200ms', signal: context.signal },
      ),
    ),

  async heal(_parameters, node, context) {
    await unlessOff(node, context, () =>
      asRoot(
        node,
        [ends[0], spareBridgeName]
          .map(device => `if [ -e /sys/class/net/${device} ]; then ip link delete dev ${device} || exit 1; fi`)
          .join('\n'),
        context,
      ),
    )
  },

  async proveHealed(_parameters, node, context) {
    const link = await unlessOff(node, context, () => linkOf(node, context))
    if (link === 'off') return goneWithPower
    return link === 'none'
      ? { proven: true, evidence: `${node} has no ${spareBridgeName}` }
      : { proven: false, why: `${node} still has ${spareBridgeName}` }
  },

  plan: ({ linked }, node) => ({
    do: [rootRuns(node, creation(linked))],
    proof: [`${spareBridgeName} has ${linked ? 'a' : 'no'} link within ${linkedWithin}`],
  }),

  undo: (_parameters, node) => `as root on ${node}: ip link delete ${ends[0]}; ip link delete ${spareBridgeName}`,
}

/** Returns `yes` or `no`, or `none` if the bridge does not exist. */
async function linkOf(node: string, context: FaultContext): Promise<string> {
  const at = `/sys/class/net/${spareBridgeName}`
  const sample = `if [ ! -e ${at} ]; then echo none; elif [ "$(cat ${at}/carrier 2>/dev/null)" = 1 ]; then echo yes; else echo no; fi`
  return (await asRoot(node, sample, context)).trim()
}

function creation(linked: boolean): string {
  const [inside, outside] = ends
  const add = `ip link add name ${spareBridgeName} type bridge`
  return [
    'set -e',
    `${add} forward_delay 0 2>/dev/null || ${add}`,
    `ip link set dev ${spareBridgeName} up`,
    `ip link add name ${inside} type veth peer name ${outside}`,
    `ip link set dev ${inside} master ${spareBridgeName}`,
    ...ends.map(end => `ip link set dev ${end} up`),
    // A bridge without any port reports a link, so add a port and take its peer down.
    ...(linked ? [] : [`ip link set dev ${outside} down`]),
  ].join('\n')
}
