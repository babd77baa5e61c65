// Takes down one link of a bond, which should change nothing, or all of its links, which cuts its network.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof, WhyNot } from '../../fault.ts'
import { faultStep, takes } from '../../fault-step.ts'
import { message, nested } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import { applyWithRollback, disarm, disarmByHand, proofIfOffOrArmed } from '../armed-undo.ts'
import { bondsOf, describeLockout, requireBonds, type Bond } from './bonds.ts'
import { passing } from './partition/passing.ts'
import { requireSessionSurvives, survey, whyNotIsolate, type Plan } from './partition/survey.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from '../on-node.ts'
import { inspected, kernelHazards, onlyInBoot, requireOwnKernel } from '../own-kernel.ts'
import { rootRuns, armedRuns } from '../planned.ts'

/** A card negotiates its link for some seconds, and a bond may be told to wait longer (`updelay`). */
const rejoinedWithin = '120s'

interface BondLinks {
  network: string
  /** found on the node before */
  found?: { boot: string; bond: string; /** those to take down */ links: string[]; answering: Plan['answering'] }
}

interface Link {
  name: string
  /** not taken down */
  isUp: boolean
  /** the bond counts it as working */
  works: boolean
  /** it is not a backup */
  isActive: boolean
}

/** Takes down one link of the bond that carries this network: an active one. The bond must have another that works. */
export function bondLinkDown(node: NodeLike, network: string): Fault<BondLinks> {
  return {
    kind: 'bond-link-down',
    node: nameOf(node),
    parameters: { network: network.toLowerCase() },
    title: message('fault.bond-link-down', 'take down one bonded link of {node} to the network {network}', {
      node: nameOf(node),
      network: nested(network),
    }),
  }
}

/** Takes down all remaining links of the bond that carries this network. Refused if Haywire connects through it. */
export function bondDown(node: NodeLike, network: string): Fault<BondLinks> {
  return {
    kind: 'bond-down',
    node: nameOf(node),
    parameters: { network: network.toLowerCase() },
    title: message('fault.bond-down', 'take down all bonded links of {node} to the network {network}', {
      node: nameOf(node),
      network: nested(network),
    }),
  }
}

const linksDown: Omit<FaultKind<BondLinks>, 'name' | 'what' | 'effect'> = {
  needs: ['root-shell', 'own-kernel'],

  async inject({ found }, node, context) {
    const { boot, links } = inspected(found)
    const apply = `${onlyInBoot(boot)}\n${set(links, 'down')}`
    await applyWithRollback(
      node,
      { apply, undo: set(links, 'up'), describeUndo: 'the node restores its bond' },
      context,
    )
  },

  prove: proveDown,

  async inForce(parameters, node, context) {
    const proof = await unlessOff(node, context, () => proveDown(parameters, node, context))
    return proof === 'off' ? goneWithPower : proof
  },

  async heal({ found }, node, context) {
    if (!found) return
    const script = `${set(found.links, 'up')} || exit 1\n${disarm(context.lease)}`
    await unlessOff(node, context, () => asRoot(node, script, context))
  },

  async proveHealed({ found }, node, context) {
    if (!found) return { proven: true, evidence: 'it was never injected' }
    const early = await proofIfOffOrArmed(node, context)
    if (early) return early
    const observe = async () => {
      const links = await linksOf(found.bond, node, context)
      const satisfied = found.links.every(name => links.some(link => link.name === name && link.isUp && link.works))
      return { value: links, satisfied, observed: describe(found.bond, links, node) }
    }
    const waiting = { within: rejoinedWithin, every: '200ms', signal: context.signal } as const
    const rejoined = await proofOf(eventually(`${found.bond} of ${node} uses its links again`, observe, waiting))
    return rejoined.proven ? passing(rejoined.evidence, found.answering, node, context) : rejoined
  },

  plan: ({ network }, node) => ({
    do: armedRuns(node, `${set(['LINK'], 'down')}, in the bond of the network ${network}`),
    proof: [rootRuns(node, 'cat /sys/class/net/LINK/flags')],
    undo: [rootRuns(node, set(['LINK'], 'up'))],
    undoProof: [`the links work again within ${rejoinedWithin}`],
  }),

  undo: ({ found }, node, lease) =>
    `as root on ${node}: ${set(found?.links ?? ['LINK'], 'up')}; ${disarmByHand(lease)}`,
}

const lacksBonds: WhyNot = async (node, context) => void (await requireBonds(node, context))

export const bondLinkDownKind: FaultKind<BondLinks> = {
  ...linksDown,
  name: 'bond-link-down',
  effect: () => 'redundancy-lost',
  step: faultStep({
    parameters: { network: takes.network },
    make: (node, { network }) => bondLinkDown(node, network),
  }),
  hazards: kernelHazards(lacksBonds),
  what: 'Takes down one link of a bond.',
  details:
    'Takes an active link down on the node, so its switch port loses the carrier. A link that keeps its carrier ' +
    'and passes nothing is not tested.',

  prepare: ({ network }, node, context) =>
    prepared(network, node, context, (bond, links) => {
      const working = links.filter(({ isUp, works }) => isUp && works)
      const chosen = working.find(({ isActive }) => isActive)
      if (chosen && working.length > 1) return [chosen]
      throw new Error(`a bond needs two working links to lose one, but ${describe(bond.device, links, node)}`)
    }),
}

export const bondDownKind: FaultKind<BondLinks> = {
  ...linksDown,
  name: 'bond-down',
  effect: () => 'hurt',
  step: faultStep({
    parameters: { network: takes.network },
    make: (node, { network }) => bondDown(node, network),
  }),
  hazards: kernelHazards(lacksBonds, async (node, context) => {
    await requireBonds(node, context, { exceptSsh: true })
    return whyNotIsolate(node, context)
  }),
  what: 'Takes down all links of a bond.',
  details: 'The bond itself stays up, without a carrier. Refused for the bond that Haywire connects through.',
  drops: ({ network }) => ({ direction: 'both', networks: [network] }),

  prepare: ({ network }, node, context) =>
    prepared(network, node, context, (bond, links, plan) => {
      if (bond.carriesSession) throw new Error(describeLockout(node, bond.device))
      requireSessionSurvives(plan, node)
      const up = links.filter(({ isUp }) => isUp)
      // A link without a carrier could not be proven healed, and if it gets one it would end the fault.
      if (up.length > 0 && up.every(({ works }) => works)) return up
      throw new Error(`the bond is broken before the fault: ${describe(bond.device, links, node)}`)
    }),
}

async function prepared(
  network: string,
  node: string,
  context: FaultContext,
  choose: (bond: Bond, links: Link[], plan: Plan) => Link[],
): Promise<BondLinks> {
  const boot = await requireOwnKernel(node, context)
  const plan = await survey({ from: [network] }, node, context)
  const bond = (await bondsOf(node, context)).find(found => found.network === network)
  if (!bond) throw new Error(`the network ${network} of ${node} is not on a bond`)
  const links = choose(bond, await linksOf(bond.device, node, context), plan).map(({ name }) => name)
  return { network, found: { boot, bond: bond.device, links, answering: plan.answering } }
}

/** Whether the bond has noticed is left to the scenario: a bond without link monitoring never does. */
async function proveDown({ found }: BondLinks, node: string, context: FaultContext): Promise<Proof> {
  const { bond, links: taken } = inspected(found)
  const links = await linksOf(bond, node, context)
  const observed = describe(bond, links, node)
  return taken.every(name => links.some(link => link.name === name && !link.isUp))
    ? { proven: true, evidence: observed }
    : { proven: false, why: observed }
}

function set(links: string[], state: 'up' | 'down'): string {
  return links.map(link => `ip link set dev ${link} ${state}`).join(' && ')
}

/** The files are described in Linux, Documentation/ABI/testing/sysfs-class-net and networking/bonding.rst. */
async function linksOf(bond: string, node: string, context: FaultContext): Promise<Link[]> {
  const said = await asRoot(
    node,
    `cd /sys/class/net && for link in $(cat ${bond}/bonding/slaves); do
  echo $link $(cat $link/flags $link/bonding_slave/mii_status $link/bonding_slave/state)
done`,
    context,
  )
  return Array.from(said.matchAll(/^(\S+) (0x\w+) (.+) (\w+)$/gm), ([, name = '', flags, status, state]) => ({
    name,
    // IFF_UP of net/if.h.
    isUp: (Number(flags) & 1) === 1,
    works: status === 'up',
    isActive: state === 'active',
  }))
}

function describe(bond: string, links: Link[], node: string): string {
  const stateOf = ({ isUp, works, isActive }: Link): string => {
    if (!isUp) return 'down'
    if (!works) return 'without a link'
    return isActive ? 'active' : 'a backup'
  }
  return `in ${bond} of ${node}, ${links.map(link => `${link.name} is ${stateOf(link)}`).join(', ') || 'there is no link'}`
}
