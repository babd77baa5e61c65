// Adds latency, reordering, a bandwidth limit or packet loss to what a node sends, and proves it with test packets.
import { quote } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import { faultStep, optional, takes } from '../../fault-step.ts'
import { listed, message, nested } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import { applyWithRollback, disarmByHand } from '../armed-undo.ts'
import { survey, type Plan } from './partition/survey.ts'
import { packets } from './partition/test-packets.ts'
import { goneAndPassing, takeAway, plannedRules } from './partition/undoing.ts'
import { outgoing, type Impairer, type Impairment } from './impair/impairment.ts'
import { netem } from './impair/netem.ts'
import { relay } from './impair/relay.ts'
import { asRoot, proofOf, unlessOff } from '../on-node.ts'
import { anyLease } from '../planned.ts'
import { assumedLinks } from './partition/assumed.ts'
import { orInPod } from './in-pod.ts'

/** An overloaded node takes seconds to send a packet and to count it. */
const seenWithin = '20s'
/** Test packets per sample: enough to see a loss of 1 % within a few samples. */
const packetsEach = 50
/** The average round trip must take at least this share of the delay; reordered packets are not delayed. */
const leastOfDelay = 0.4

const impairers: Record<Impairer['name'], Impairer> = { netem, relay }

/** The latency and packet loss that `impairLinks` adds, and the networks and peers that it affects. */
export interface ImpairOptions {
  /** The names of the networks. Default: all. */
  networks?: string[]
  /** Affects only packets to these nodes. Default: all packets. */
  peers?: NodeLike[]
}

interface ImpairedLinks {
  impairment: Impairment
  networks?: string[]
  peers?: string[]
  /** the tool and the links, found on the node by `prepare` */
  tool?: Impairer['name']
  plan?: Plan
}

/**
 * Adds latency, packet loss, reordering or a bandwidth limit to the packets that a node sends. `impairLinks(node, {
 * delayMs: 80 })` delays all of them by 80 ms; `impairLinks(node, { lossPercent: 5 }, { peers: [other] })` drops 5 % of
 * those to one peer.
 */
export function impairLinks(
  node: NodeLike,
  impairment: Impairment,
  { networks, peers }: ImpairOptions = {},
): Fault<ImpairedLinks> {
  const whom = peers?.map(nameOf)
  const where = networks
    ? message('fault.one-network', 'the network {network}', { network: listed(networks) })
    : message('fault.every-network', 'every network')
  const values = { impairment: nested(sayImpairment(impairment)), node, networks: nested(where) }
  return {
    kind: 'impair-links',
    node: nameOf(node),
    parameters: {
      impairment,
      ...(networks ? { networks: networks.map(network => network.toLowerCase()) } : {}),
      ...(whom ? { peers: whom } : {}),
    },
    title: whom
      ? message('fault.impair-links-to-peers', '{impairment} for packets from {node} to {peers} on {networks}', {
          ...values,
          peers: listed(whom),
        })
      : message('fault.impair-links', '{impairment} for packets from {node} on {networks}', values),
  }
}

const onNode: FaultKind<ImpairedLinks> = {
  name: 'impair-links',
  what: 'Adds latency, packet loss, reordering or a bandwidth limit to the packets that a node sends.',
  details:
    'Uses netem if the kernel has it, or else a small relay on the node, which needs nft and Python. Incoming ' +
    "packets and Haywire's own SSH session are not affected.",
  effect: () => 'hurt',
  mechanism: 'packet-delay',
  needs: ['impaired-links'],
  step: faultStep({
    parameters: {
      delay: optional(takes.milliseconds),
      jitter: optional(takes.milliseconds),
      loss: optional(takes.percent),
      reorder: optional(takes.percent),
      kbitPerSecond: optional(takes.number),
      networks: optional(takes.listOf(takes.network)),
      peers: optional(takes.nodes),
    },
    make: (node, { delay, jitter, loss, reorder, kbitPerSecond, ...scope }) =>
      impairLinks(
        node,
        { delayMs: delay, jitterMs: jitter, lossPercent: loss, reorderPercent: reorder, kbitPerSecond },
        scope,
      ),
  }),
  examples: [
    {
      name: 'bad-links',
      says: 'has latency and packet loss',
      code: node => `impairLinks(${node}, { delayMs: 40, jitterMs: 10, lossPercent: 5 })`,
      imports: 'impairLinks',
      since: 1,
      order: 7,
    },
  ],

  async prepare(parameters, node, context) {
    const { impairment, networks, peers } = parameters
    const plan = await survey({ from: networks, peers }, node, context)
    const reasons: string[] = []
    for (const { name, check } of Object.values(impairers)) {
      try {
        await asRoot(node, check({ lease: context.lease, impairment, plan }), context)
        return { ...parameters, tool: name, plan }
      } catch (cause) {
        reasons.push(`${name}: ${(cause as Error).message}`)
      }
    }
    throw new Error(`the links of ${node} cannot be impaired. ${reasons.join('. ')}`)
  },

  async inject(parameters, node, context) {
    const { tool, ...found } = known(parameters)
    const links = { lease: context.lease, ...found }
    const [apply, undo] = [tool.begin(links), tool.end(links)]
    await applyWithRollback(node, { apply, undo, describeUndo: 'the node removes the impairment' }, context)
  },

  prove(parameters, node, context) {
    const { tool, plan, impairment } = known(parameters)
    return proofOf(
      eventually(
        'test packets were impaired on every link with a known peer',
        async () => {
          const [answers, counters] = await sendAndCount(tool, plan, node, context)
          const counted = tool.counted(counters)
          const parts = outgoing(plan).flatMap(({ card, known: there }) =>
            there.some(({ neighbours }) => neighbours.length > 0)
              ? [whatBecame(card, counted.get(card) ?? { packets: 0, lost: 0 }, impairment)]
              : [],
          )
          const late = inTime(answers, impairment)
          return {
            value: counted,
            satisfied: parts.length > 0 && parts.every(({ satisfied }) => satisfied) && late.satisfied,
            observed: [...parts, late]
              .map(({ observed }) => observed)
              .filter(Boolean)
              .join('; '),
          }
        },
        { within: seenWithin, every: '50ms', signal: context.signal },
      ),
    )
  },

  async inForce(parameters, node, context) {
    const { tool, plan } = known(parameters)
    const said = await unlessOff(node, context, () =>
      asRoot(node, tool.whetherThere({ lease: context.lease, plan }), context),
    )
    if (said === 'off') return { proven: true, evidence: `${node} is powered off, so no traffic passes` }
    return /^there$/m.test(said)
      ? { proven: true, evidence: `the links of ${node} are impaired` }
      : { proven: false, why: `the links of ${node} are no longer impaired` }
  },

  async heal(parameters, node, context) {
    if (!parameters.plan) return
    const { tool, plan } = known(parameters)
    await takeAway(tool.end({ lease: context.lease, plan }), node, context)
  },

  async proveHealed(parameters, node, context) {
    if (!parameters.plan) return { proven: true, evidence: 'it was never injected' }
    const { tool, plan } = known(parameters)
    return goneAndPassing(tool.whetherThere({ lease: context.lease, plan }), plan, node, context)
  },

  plan({ impairment, networks, peers }, node, target) {
    const links = { lease: anyLease, impairment, plan: assumedLinks({ from: networks, peers }, node, target) }
    const begin = `${netem.begin(links)}\n# If netem cannot be used, a Python program (relay.py) impairs the packets.`
    return plannedRules(node, { begin, counters: netem.counters(links), end: netem.end(links) })
  },

  undo({ tool = 'netem', plan }, node, lease) {
    const cards = plan ? outgoing(plan).map(({ card }) => card) : ['CARD']
    return `as root on ${node}: ${impairers[tool].undo(lease, cards)}; ${disarmByHand(lease)}`
  },
}

export const impairLinksKind = orInPod(onNode)

function known({ plan, tool = 'netem', impairment }: ImpairedLinks): {
  plan: Plan
  tool: Impairer
  impairment: Impairment
} {
  if (!plan) throw new Error('the links of the node are not known: call prepare first')
  return { plan, tool: impairers[tool], impairment }
}

/** The round-trip times of the peers that answered a ping before, in ms, and the node's counters. */
async function sendAndCount(
  tool: Impairer,
  plan: Plan,
  node: string,
  context: FaultContext,
): Promise<[number[], string]> {
  const addresses = plan.links.flatMap(({ known }) => known?.peers.map(({ address }) => address) ?? [])
  const pings = plan.answering.map(
    ({ address }) => `ping -n -q -c4 -i0.2 -W5 ${quote(address)} | sed -n 's|^r[^=]*= [^/]*/\\([0-9.]*\\)/.*|\\1|p' &`,
  )
  const answers = await asRoot(
    node,
    `for round in $(seq ${packetsEach}); do ${packets(addresses)}; done
${pings.join('\n')}
wait; exit 0`,
    context,
  )
  const counters = await asRoot(node, tool.counters({ lease: context.lease, plan }), context)
  return [answers.split('\n').flatMap(line => (line.trim() === '' ? [] : [Number(line)])), counters]
}

function whatBecame(
  card: string,
  { packets: taken, lost }: { packets: number; lost: number },
  { lossPercent = 0 }: Impairment,
): { satisfied: boolean; observed: string } {
  return {
    satisfied: taken > 0 && (lossPercent === 0 || lost > 0),
    observed: `${card}: ${taken} packets impaired, ${lost} lost`,
  }
}

function inTime(answers: number[], { delayMs = 0 }: Impairment): { satisfied: boolean; observed: string } {
  if (delayMs === 0 || answers.length === 0) return { satisfied: true, observed: '' }
  return {
    satisfied: answers.every(ms => ms >= delayMs * leastOfDelay),
    observed: `peers answer after ${answers.map(ms => ms.toFixed(1)).join(', ')} ms on average`,
  }
}

function sayImpairment({ delayMs, jitterMs, lossPercent, reorderPercent, kbitPerSecond }: Impairment): string {
  return [
    ...(delayMs === undefined
      ? []
      : [
          message('fault.latency', '{ms} ms latency', {
            ms: jitterMs === undefined ? delayMs : `${delayMs} ± ${jitterMs}`,
          }),
        ]),
    ...(lossPercent === undefined
      ? []
      : [message('fault.packet-loss', '{percent} % packet loss', { percent: lossPercent })]),
    ...(reorderPercent === undefined
      ? []
      : [message('fault.reordering', '{percent} % reordering', { percent: reorderPercent })]),
    ...(kbitPerSecond === undefined
      ? []
      : [message('fault.bandwidth', 'a bandwidth limit of {rate} kbit/s', { rate: kbitPerSecond })]),
  ].join(', ')
}
