// Drains a member's worker: cordons it, and evicts the pods that their controllers will bring back with all their data.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { faultStep, optional, takes } from '../../fault-step.ts'
import { failedAs } from '../../host/kubectl.ts'
import { controllerOf } from '../../kubernetes/membership.ts'
import { attachmentLabel, hasEnded, type Pod } from '../../kubernetes/objects.ts'
import { podsOn } from '../../kubernetes/workers.ts'
import { message } from '../../message.ts'
import { plannedWorkerOf } from '../../target/target.ts'
import { cordon, cordonMark, isCordoned, requireSchedulable, uncordon } from './cordon.ts'
import { watchForKill } from './killed-pod.ts'
import { endsWithPod } from './local-data.ts'
import {
  awaitReturn,
  exists,
  plannedHook,
  prepared,
  proveGone,
  referenceTo,
  requestEviction,
  returnMs,
  untilAllowed,
  type OnCluster,
  type PodReference,
} from './pods.ts'
import { asHazard, isOwnAddress, ownWorker, replaceablePod } from './refusals.ts'
import { withLongHooks } from './stop-hooks.ts'

/** An operator may answer with a switchover, or move the pod itself. Strimzi's looks every two minutes. */
const allowedWithin = '180s'

interface Drain {
  evict?: 'all' | 'member'
  /** This and the following are found by `prepare`. */
  worker?: string
  /** The member's is the first, so that no other pod is evicted if its budget refuses. */
  pods?: PodReference[]
  /** the pods that an eviction would harm, each with the reason */
  spared?: string[]
}

/** Cordons the node's worker and evicts its pods, or with `evict: 'member'` only the node's. Healing uncordons it. */
export function drainWorker(node: NodeLike, { evict }: { evict?: 'all' | 'member' } = {}): Fault<Drain> {
  const title = message('fault.drain-worker', 'drain the worker of {node}', { node: nameOf(node) })
  return { kind: drainWorkerKind.name, node: nameOf(node), parameters: evict ? { evict } : {}, title }
}

export const drainWorkerKind: FaultKind<Drain> = {
  name: 'drain-worker',
  what: "Cordons the worker that runs a node's pod, and evicts its pods in all namespaces.",
  details: 'PodDisruptionBudgets are respected. Healing uncordons the worker, and moves no pod back.',
  graceful: true,
  effect: () => 'stopped',
  removesPod: true,
  needs: ['worker-drain'],
  step: faultStep({
    parameters: { evict: optional(takes.oneOf('all', 'member')) },
    make: (node, options) => drainWorker(node, options),
  }),
  hazards: ({ kubernetes }) => (kubernetes?.workers && !kubernetes.lacks?.drain ? [asHazard(surveyDrain)] : []),
  lastsMs: returnMs,

  prepare: async (parameters, node, context) => ({ ...parameters, ...(await surveyDrain(node, context, parameters)) }),

  async inject({ worker, pods }, _node, context) {
    await cordon(prepared(worker), context)
    // The member's pod may end while another one's eviction is still refused.
    using _ = watchForKill(prepared(pods?.[0]), context)
    for (const pod of prepared(pods)) await evictOrAwaitMove(pod, context)
  },

  async prove({ worker, pods, spared = [] }, _node, context) {
    using _ = watchForKill(prepared(pods?.[0]), context)
    const proof = await proveGone(prepared(pods), context)
    const left = spared.length > 0 ? `; not evicted: ${spared.join(', ')}` : ''
    return proof.proven ? { proven: true, evidence: `${worker} is cordoned; ${proof.evidence}${left}` } : proof
  },

  inForce: async ({ worker }, _node, context) =>
    (await isCordoned(prepared(worker), context))
      ? { proven: true, evidence: `${worker} is cordoned` }
      : { proven: false, why: `something else uncordoned ${worker}` },

  async heal({ worker }, _node, context) {
    if (worker !== undefined) await uncordon(worker, context)
  },

  async proveHealed({ worker }, node, context) {
    if (worker === undefined) return { proven: true, evidence: 'no worker was cordoned' }
    if (await isCordoned(worker, context)) return { proven: false, why: `${worker} is still cordoned` }
    return { proven: true, evidence: `${worker} has no cordon of Haywire's; ${await awaitReturn(node, context)}` }
  },

  plan({ evict }, node, target) {
    const worker = plannedWorkerOf(target, node)
    return {
      do: [
        `with kubectl: cordon ${worker}, and evict the pod of ${node}`,
        ...plannedHook(node, target),
        ...(evict === 'member'
          ? []
          : [`with kubectl: evict the other pods of ${worker} in all namespaces, if they would return unharmed`]),
      ],
      proof: ['the evicted pods are gone'],
      undo: [`with kubectl: uncordon ${worker}, if the cordon is Haywire's`],
      undoProof: [`${worker} has no cordon of Haywire's`],
    }
  },

  undo(found, node, _lease, target) {
    const worker = found.worker ?? plannedWorkerOf(target ?? { nodes: [] }, node)
    return (
      `for the worker of ${node}, in the target's context: kubectl uncordon ${worker}; ` +
      `kubectl annotate node ${worker} ${cordonMark}-`
    )
  },
}

async function evictOrAwaitMove(pod: PodReference, context: OnCluster): Promise<void> {
  let denial: string | undefined
  const request = async (): Promise<string | undefined> => {
    // A webhook that has the operator move the pod goes by its name, so a second request could move the replacement.
    if (denial !== undefined) return (await exists(pod, context)) ? denial : undefined
    try {
      return await requestEviction(pod, context)
    } catch (error) {
      // It has gone by itself.
      if (failedAs(error, 'not-found', 'conflict')) return undefined
      if (!failedAs(error, 'forbidden') || !error.message.includes('admission webhook')) throw error
      denial = error.message
      return request()
    }
  }
  await untilAllowed(request, { within: allowedWithin, signal: context.signal })
}

/** Rejects with the reason if the member or its worker must not be touched. */
async function surveyDrain(node: string, context: OnCluster, { evict }: Drain = {}): Promise<Drain> {
  const { access, signal } = context
  const found = await ownWorker(node, context)
  requireSchedulable(found)
  const worker = found.metadata.name
  const own = await replaceablePod(node, context)
  const evicted = (await podsOn(access.target, worker, signal)).filter(isDrained)
  const others = evicted.filter(({ metadata }) => metadata.uid !== own.uid)
  if (others.length === evicted.length) throw new Error(`a drain of ${worker} would leave the pod ${own.name} running`)
  if (evict === 'member') return { worker, pods: [own] }
  return {
    worker,
    pods: [own, ...others.filter(pod => !whySpared(pod)).map(pod => referenceTo(pod, access.target))],
    spared: others.filter(whySpared).map(pod => `${pod.metadata.namespace}/${pod.metadata.name} (${whySpared(pod)})`),
  }
}

/** Haywire's client pods stay, so that their connections do. */
function isDrained(pod: Pod): boolean {
  const { labels, deletionTimestamp } = pod.metadata
  const isOver = deletionTimestamp !== undefined || hasEnded(pod)
  const isTiedToWorker = ['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? '')
  return !isOver && !isTiedToWorker && labels?.[attachmentLabel] === undefined
}

function whySpared(pod: Pod): string | undefined {
  if (isOwnAddress(pod.status.podIP)) return 'runs Haywire'
  if (!controllerOf(pod)) return 'has no controller'
  if (withLongHooks(pod).length > 0) return 'has a long preStop hook'
  return pod.spec.volumes?.some(endsWithPod) ? 'has local data' : undefined
}
