// Drains a member's worker: cordons it, and evicts the pods that their controllers will bring back with all their data.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { failedAs } from '../../kubernetes/kubectl.ts'
import { controllerOf } from '../../kubernetes/membership.ts'
import { attachmentLabel, hasEnded, type Pod } from '../../kubernetes/objects.ts'
import { podsOn } from '../../kubernetes/workers.ts'
import { message } from '../../message.ts'
import { plannedWorkerOf } from '../../target/target.ts'
import { cordon, cordonMark, isCordoned, requireSchedulable, uncordon } from './cordon.ts'
import {
  awaitReturn,
  plannedLoss,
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

/** An operator may answer the cordon with a switchover, after which its budget allows the eviction. */
const allowedWithin = '60s'

/** Both are found by `prepare`. */
interface Drain {
  worker?: string
  /** The member's is the first, so that no other pod is evicted if its budget refuses. */
  pods?: PodReference[]
}

/** Cordons the node's worker and evicts its pods, as `kubectl drain` does. Healing uncordons it. */
export function drainWorker(node: NodeLike): Fault<Drain> {
  const title = message('fault.drain-worker', 'drain the worker of {node}', { node: nameOf(node) })
  return { kind: drainWorkerKind.name, node: nameOf(node), parameters: {}, title }
}

export const drainWorkerKind: FaultKind<Drain> = {
  name: 'drain-worker',
  what: "Cordons the worker that runs a node's pod, and evicts its pods in all namespaces.",
  details: 'PodDisruptionBudgets are respected. Healing uncordons the worker, and moves no pod back.',
  graceful: true,
  effect: () => 'stopped',
  removesPod: true,
  needs: ['worker-drain'],
  step: { make: node => drainWorker(node) },
  hazards: ({ kubernetes }) => (kubernetes?.workers && !kubernetes.lacks?.drain ? [asHazard(surveyDrain)] : []),
  lastsMs: returnMs,

  prepare: (_parameters, node, context) => surveyDrain(node, context),

  async inject({ worker, pods }, _node, context) {
    await cordon(prepared(worker), context)
    const wait = { within: allowedWithin, signal: context.signal } as const
    for (const pod of prepared(pods))
      await untilAllowed(() => requestEviction(pod, context), wait).catch((error: unknown) => {
        // It has gone by itself.
        if (!failedAs(error, 'not-found', 'conflict')) throw error
      })
  },

  async prove({ worker, pods }, _node, context) {
    const proof = await proveGone(prepared(pods), context)
    return proof.proven ? { proven: true, evidence: `${worker} is cordoned; ${proof.evidence}` } : proof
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

  plan(_parameters, node, target) {
    const worker = plannedWorkerOf(target, node)
    return {
      do: [
        `with kubectl: cordon ${worker}, and evict the pod of ${node}`,
        ...plannedLoss(node, target),
        `with kubectl: evict the other pods of ${worker} in all namespaces, except DaemonSets and static pods`,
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

/** Rejects with the reason if the drain would destroy something. */
async function surveyDrain(node: string, context: OnCluster): Promise<Drain> {
  const { access, signal } = context
  const found = await ownWorker(node, context)
  requireSchedulable(found)
  const worker = found.metadata.name
  const own = await replaceablePod(node, context)
  const evicted = (await podsOn(access.target, worker, signal)).filter(isDrained)
  const others = evicted.filter(({ metadata }) => metadata.uid !== own.uid)
  if (others.length === evicted.length) throw new Error(`a drain of ${worker} would leave the pod ${own.name} running`)
  const losses = others.flatMap(lossOf)
  if (losses.length > 0) throw new Error(`a drain of ${worker} would destroy ${losses.join(', and ')}`)
  return { worker, pods: [own, ...others.map(pod => referenceTo(pod, access.target))] }
}

/** Haywire's client pods stay, so that their connections do. */
function isDrained(pod: Pod): boolean {
  const { labels, deletionTimestamp } = pod.metadata
  const isOver = deletionTimestamp !== undefined || hasEnded(pod)
  const isTiedToWorker = ['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? '')
  return !isOver && !isTiedToWorker && labels?.[attachmentLabel] === undefined
}

function lossOf(pod: Pod): string[] {
  const name = `${pod.metadata.namespace}/${pod.metadata.name}`
  if (isOwnAddress(pod.status.podIP)) return [`the pod ${name}, in which Haywire runs`]
  if (!controllerOf(pod)) return [`the pod ${name}, which has no controller`]
  const hasOwnData = pod.spec.volumes?.some(({ emptyDir, ephemeral }) => emptyDir ?? ephemeral)
  return hasOwnData ? [`the emptyDir or ephemeral volumes of ${name}`] : []
}
