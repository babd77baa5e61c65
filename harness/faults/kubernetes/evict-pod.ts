// Evicts a member's pod, which deletes it only if its PodDisruptionBudget allows that.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { message } from '../../message.ts'
import { deletePodKind, plannedRemoval, type PodRemoval } from './delete-pod.ts'
import { prepared, requestEviction, untilAllowed, type OnCluster } from './pods.ts'
import { asHazard, replaceablePod } from './refusals.ts'

/** A budget counts a member that has just rejoined only after its next readiness probes. */
const allowedWithin = '30s'

/** Evicts the node's pod, if its PodDisruptionBudget allows it. The fault ends when the replacement starts. */
export function evictPod(node: NodeLike): Fault<PodRemoval> {
  const title = message('fault.evict-pod', 'evict the pod of {node}', { node: nameOf(node) })
  return { kind: evictPodKind.name, node: nameOf(node), parameters: {}, title }
}

export const evictPodKind: FaultKind<PodRemoval> = {
  ...deletePodKind,
  name: 'evict-pod',
  what: "Evicts a node's pod, if its PodDisruptionBudget allows it.",
  needs: ['pod-eviction'],
  step: { make: node => evictPod(node) },
  hazards: ({ kubernetes }) => (kubernetes && !kubernetes.lacks?.evict ? [asHazard(requireEvictable)] : []),

  inject: ({ pod }, _node, context) =>
    untilAllowed(() => requestEviction(prepared(pod), context), { within: allowedWithin, signal: context.signal }),

  plan: (_parameters, node, target) =>
    plannedRemoval(`evict the pod of ${node}, if its PodDisruptionBudget allows it`, node, target),
}

async function requireEvictable(node: string, context: OnCluster): Promise<void> {
  const refusal = await requestEviction(await replaceablePod(node, context), context, { dryRun: true })
  if (refusal !== undefined)
    throw new Error(
      `${refusal}. An operator may release the pod if its worker is drained: try any/primary-worker-drained`,
    )
}
