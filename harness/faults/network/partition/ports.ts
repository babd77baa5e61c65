// Partitions a node that has no packet filter by disabling its switch ports. That blocks all traffic in both
// directions, and healing needs no access to the node.
import type { FaultContext, FaultKind } from '../../../fault.ts'
import { hasRootShell, type Target } from '../../../target/target.ts'
import { eventually, type PollResult } from '../../../time/eventually.ts'
import { proofOf } from '../../on-node.ts'

/** How long an address must not answer to count as silent, in ms: a hundred times what a LAN needs. */
const silentForMs = 500
/** The port already reports that it is disabled, and hypervisors and switches act at once. */
const silentWithin = '10s'
/** A switch that looks for loops (spanning tree) forwards nothing for 30 s after a port has come up. */
const answersWithin = '60s'

/** One of the node's networks, as found before the partition. */
interface Port {
  network: string
  address: string
  /** whether it answered this host before; if not, its silence proves nothing */
  answered: boolean
}

/** The ports as the journal stores them; absent if the node uses its own packet filter. */
export interface ByPorts {
  ports?: Port[]
}

/** Whether the target has a root login on every node. */
export function hasRoot({ nodes }: Pick<Target, 'nodes'>): boolean {
  return nodes.every(hasRootShell)
}

/** Whether the nodes have a packet filter, which also allows one-way and single-peer partitions. */
export function hasFirewall(target: Target): boolean {
  const { nft, iptables } = target.capabilities
  return (nft || iptables || lacksEgressHook(target)) && hasRoot(target)
}

/** A machine then uses iptables. A pod has none, and makes the partitions that need only nft's other hooks. */
export function lacksEgressHook({ kubernetes, basicNft }: Target): boolean {
  return kubernetes !== undefined && basicNft === true
}

/** A fault that inspects the node before it is injected, and before it is undone. */
export type LastingKind<P> = FaultKind<P> & Required<Pick<FaultKind<P>, 'prepare' | 'inForce' | 'plan'>>

/** Makes the fault use switch ports if the target has commands for them and its nodes have no packet filter. */
export function orByPorts<P extends ByPorts>(
  kind: LastingKind<P>,
  {
    able,
    networks,
  }: {
    able: (target: Target) => boolean
    /** selects the networks to block; throws if a switch port cannot do what is asked */
    networks: (parameters: P, all: string[]) => string[]
  },
): LastingKind<P> {
  const cutByPorts = (target: Target): boolean => !able(target) && target.network !== undefined
  const way = ({ ports }: P): LastingKind<P> => (ports ? { ...kind, ...(byPorts as object) } : kind)
  return {
    ...kind,
    async prepare(parameters, node, context) {
      const { target } = context.access
      if (!cutByPorts(target)) return kind.prepare(parameters, node, context)
      const addresses = target.nodes.find(({ name }) => name === node)?.addresses ?? {}
      const found = networks(parameters, Object.keys(addresses)).map(network =>
        findPort(network, addresses[network], node, context),
      )
      return { ...parameters, ports: await Promise.all(found) }
    },
    inject: (parameters, ...where) => way(parameters).inject(parameters, ...where),
    prove: (parameters, ...where) => way(parameters).prove(parameters, ...where),
    inForce: (parameters, ...where) => way(parameters).inForce(parameters, ...where),
    heal: (parameters, ...where) => way(parameters).heal(parameters, ...where),
    proveHealed: (parameters, ...where) => way(parameters).proveHealed(parameters, ...where),
    plan(parameters, node, target) {
      if (!cutByPorts(target)) return kind.plan(parameters, node, target)
      const all = Object.keys(target.nodes.find(({ name }) => name === node)?.addresses ?? {})
      const each = (what: 'cut' | 'mend' | 'status'): string[] =>
        networks(parameters, all).map(
          network =>
            `on the test host, with HAYWIRE_NODE=${node} and HAYWIRE_NETWORK=${network}: ${target.network?.[what]}`,
        )
      return {
        do: each('cut'),
        proof: [...each('status'), `${node} is silent there within ${silentWithin}`],
        undo: each('mend'),
        undoProof: [...each('status'), `${node} answers within ${answersWithin}`],
      }
    },
    undo: (parameters, node, lease, target) =>
      (target && cutByPorts(target) ? byPorts : way(parameters)).undo(
        parameters as P & Required<ByPorts>,
        node,
        lease,
        target,
      ),
  }
}

async function findPort(
  network: string,
  address: string | undefined,
  node: string,
  context: FaultContext,
): Promise<Port> {
  if (address === undefined) throw new Error(`${node} has no address on the network ${network}`)
  if (await context.access.ports(node).isCut(network, context.signal))
    throw new Error(`${node} is already cut off from the network ${network} before the fault`)
  return { network, address, answered: await answers(address, node, context) }
}

const byPorts: Pick<FaultKind<Required<ByPorts>>, 'inject' | 'prove' | 'inForce' | 'heal' | 'proveHealed' | 'undo'> = {
  async inject({ ports }, node, { access, signal }) {
    await onEach(ports, ({ network }) => access.ports(node).cut(network, signal))
  },

  prove: ({ ports }, node, context) =>
    proofOf(
      eventually(`${node} is cut off and silent`, () => inspect(ports, { cut: true }, node, context), {
        within: silentWithin,
        signal: context.signal,
      }),
    ),

  async inForce({ ports }, node, context) {
    const { satisfied, observed } = await inspect(ports, { cut: true }, node, context)
    return satisfied ? { proven: true, evidence: observed } : { proven: false, why: observed }
  },

  async heal({ ports }, node, { access, signal }) {
    await onEach(ports, ({ network }) => access.ports(node).mend(network, signal))
  },

  async proveHealed({ ports }, node, context) {
    const { access, signal } = context
    const off = access.target.power !== undefined && (await access.power(node).status(signal)) === 'off'
    return proofOf(
      eventually(
        `${node} is connected again`,
        () => inspect(off ? ports.map(port => ({ ...port, answered: false })) : ports, { cut: false }, node, context),
        { within: answersWithin, every: '200ms', signal },
      ),
    )
  },

  undo: ({ ports }: ByPorts, node) =>
    `on the test host, with HAYWIRE_NODE=${node} and HAYWIRE_NETWORK=${ports?.map(({ network }) => network).join(', then ') ?? 'NETWORK'}: the command \`reconnect\` that the target file has under \`network\``,
}

/** Runs all at the same time, and waits for all of them even if one fails. */
async function onEach(ports: Port[], order: (port: Port) => Promise<void>): Promise<void> {
  const outcomes = await Promise.allSettled(ports.map(order))
  const failed = outcomes.flatMap(outcome => (outcome.status === 'rejected' ? [outcome.reason as Error] : []))
  if (failed.length > 0)
    throw failed.length === 1 ? failed[0] : new AggregateError(failed, failed.map(({ message }) => message).join('\n'))
}

/** The state that the ports report, and whether the node answers on them. */
async function inspect(
  ports: Port[],
  { cut }: { cut: boolean },
  node: string,
  context: FaultContext,
): Promise<PollResult<undefined>> {
  const samples = await Promise.all(
    ports.map(async ({ network, address, answered }) => {
      const [isCut, speaks] = await Promise.all([
        context.access.ports(node).isCut(network, context.signal),
        answered && answers(address, node, context),
      ])
      return {
        satisfied: isCut === cut && (!answered || speaks !== cut),
        observed:
          `${network} is reported ${isCut ? 'down' : 'up'}, ` +
          `and ${address} ${answered ? (speaks ? 'answers' : 'is silent') : 'cannot be tested from this host'}`,
      }
    }),
  )
  return {
    value: undefined,
    satisfied: samples.every(({ satisfied }) => satisfied),
    observed: samples.map(({ observed }) => observed).join('; '),
  }
}

async function answers(address: string, node: string, { access, signal }: FaultContext): Promise<boolean> {
  return (await access.knock(node, { address, withinMs: silentForMs, signal })) !== 'silent'
}
