// Freezes a whole node and later resumes it, like a suspended virtual machine. Its processes do not notice the pause.
import { AccessError, type Freezer } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import { message } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { proofOf } from '../on-node.ts'
import { catchUpClock, clockLagMs, readClock, type ClockReading } from '../clock/thawed-clock.ts'
import { rootRuns } from '../planned.ts'
import { isSuspended } from '../../leases/fenced-nodes.ts'

/** A hypervisor answers only when it is done. */
const frozenWithin = '10s'
/** From the thaw to a shell that answers. */
const thawedWithin = '30s'
/** A shell that does not answer for this long counts as frozen, in ms: a hundred times its usual delay. */
const silentForMs = 500

interface FreezeNode {
  /** read before the freeze */
  clock?: ClockReading
}

/** Suspends the whole node, like a paused virtual machine. Healing resumes it. */
export function freezeNode(node: NodeLike): Fault<FreezeNode> {
  return {
    kind: 'freeze-node',
    node: nameOf(node),
    parameters: {},
    title: message('fault.freeze', 'freeze {node}', { node: nameOf(node) }),
  }
}

export const freezeNodeKind: FaultKind<FreezeNode> = {
  name: 'freeze-node',
  what: 'Freezes a whole node, like a suspended virtual machine, and later resumes it.',
  details:
    'Nothing runs on the node meanwhile, and no state is lost. Healing advances its clock by the lost time. A ' +
    "container's kernel keeps running on the host, so its network is also cut. The network returns just before " +
    'the thaw (on a twin, 0.1 s after).',
  effect: () => 'frozen',
  needs: ['root-shell', 'freezer'],
  step: { make: node => freezeNode(node) },
  examples: [
    {
      name: 'freeze',
      says: 'is frozen',
      code: node => `freezeNode(${node})`,
      imports: 'freezeNode',
      since: 1,
      order: 5,
    },
  ],

  async prepare(parameters, node, { access, signal }) {
    const power = access.power(node)
    if ((await power.status(signal)) !== 'on') throw new Error(`${node} is off, so it cannot be frozen`)
    if (await freezerOf(access, node).frozen(signal)) throw new Error(`${node} is already frozen before the fault`)
    const clock = sharesHostClock(access) ? undefined : await readClock(node, { access, signal })
    return clock ? { clock } : parameters
  },

  async inject(_parameters, node, { access, signal }) {
    await freezerOf(access, node).freeze(signal)
  },

  async prove(_parameters, node, { access, signal }) {
    return proofOf(
      eventually(
        `${node} is frozen`,
        async () => {
          const frozen = await freezerOf(access, node).frozen(signal)
          const answers = await answersIn(silentForMs, node, { access, signal })
          return {
            value: frozen,
            satisfied: frozen && !answers,
            observed: `${node} is ${frozen ? '' : 'not '}frozen, a command there ${answers ? 'is answered' : `has no answer within ${silentForMs} ms`}`,
          }
        },
        { within: frozenWithin, signal },
      ),
    )
  },

  async inForce(_parameters, node, { access, signal }) {
    return (await freezerOf(access, node).frozen(signal))
      ? { proven: true, evidence: `${node} is frozen` }
      : { proven: false, why: `something else resumed ${node}` }
  },

  async heal({ clock }, node, { access, signal }) {
    const freezer = freezerOf(access, node)
    // Thaw even if it is not frozen: the injection may have died halfway. Many drivers report a suspended machine as
    // off.
    if ((await access.power(node).status(signal)) === 'off' && !(await isSuspended(freezer, signal))) return
    await freezer.thaw(signal)
    if (clock && (await proveThawed(node, { access, signal })).proven)
      await catchUpClock(clock, node, { access, signal })
  },

  async proveHealed({ clock }, node, { access, signal }) {
    if ((await access.power(node).status(signal)) === 'off' && !(await isSuspended(freezerOf(access, node), signal)))
      return { proven: true, evidence: 'the node is powered off; it will boot again' }
    const thawed = await proveThawed(node, { access, signal })
    if (!thawed.proven || sharesHostClock(access)) return thawed
    const lagMs = clock && (await clockLagMs(clock, node, { access, signal }))
    if (lagMs === undefined)
      return { proven: true, evidence: `${thawed.evidence}; its clock could not be compared and may be behind` }
    return lagMs === 0 ? thawed : { proven: false, why: `the clock of ${node} is ${lagMs} ms behind` }
  },

  plan: (_parameters, node, target) => ({
    do: [{ power: 'freeze' }],
    proof: [{ power: 'frozen' }, `${node} runs no command within ${frozenWithin}`],
    undo: [
      { power: 'thaw' },
      ...(sharesHostClock({ target }) ? [] : [rootRuns(node, 'set the clock, if it fell behind')]),
    ],
    undoProof: [`${node} runs a command within ${thawedWithin}`],
  }),

  undo: (_parameters, node) =>
    `thaw ${node}: its power driver's thaw command, or virsh resume, then set its clock (virsh domtime --now); a container: docker unpause NAME, then docker exec NAME nft delete table netdev haywire_frozen`,
}

/** The clock of a container keeps running while it is frozen. */
function sharesHostClock({ target }: Pick<FaultContext['access'], 'target'>): boolean {
  return target.power?.driver === 'engine'
}

function proveThawed(node: string, { access, signal }: Pick<FaultContext, 'access' | 'signal'>): Promise<Proof> {
  return proofOf(
    eventually(
      `${node} has resumed`,
      async () => {
        const frozen = await freezerOf(access, node).frozen(signal)
        const answers = !frozen && (await answersIn(2000, node, { access, signal }))
        return {
          value: answers,
          satisfied: answers,
          observed: frozen
            ? `${node} is frozen`
            : `a command on ${node} ${answers ? 'is answered' : 'is not answered'}`,
        }
      },
      { within: thawedWithin, every: '50ms', signal },
    ),
  )
}

function freezerOf(access: FaultContext['access'], node: string): Freezer {
  const { freezer } = access.power(node)
  if (!freezer) throw new AccessError('missing', `the target ${access.target.name} has no way to freeze ${node}`)
  return freezer
}

async function answersIn(
  ms: number,
  node: string,
  { access, signal }: Pick<FaultContext, 'access' | 'signal'>,
): Promise<boolean> {
  try {
    return (await access.root(node).run(':', { signal, timeoutMs: ms })).code === 0
  } catch (error) {
    if (error instanceof AccessError && error.kind !== 'refused-login') return false
    throw error
  }
}
