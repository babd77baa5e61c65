// Deletes a member's pod. Its controller replaces it, so there is nothing to undo.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind, FaultPlan } from '../../fault.ts'
import { message } from '../../message.ts'
import type { Target } from '../../target/target.ts'
import { watchForKill } from './killed-pod.ts'
import { awaitReturn, plannedHook, prepared, proveGone, requestDeletion, returnMs, type PodReference } from './pods.ts'
import { asHazard, replaceablePod } from './refusals.ts'

export interface PodRemoval {
  /** found by `prepare` */
  pod?: PodReference
}

/** Deletes the node's pod with its grace period. The fault ends by itself when the replacement starts. */
export function deletePod(node: NodeLike): Fault<PodRemoval> {
  const title = message('fault.delete-pod', 'delete the pod of {node}', { node: nameOf(node) })
  return { kind: deletePodKind.name, node: nameOf(node), parameters: {}, title }
}

export const deletePodKind: FaultKind<PodRemoval> = {
  name: 'delete-pod',
  what: "Deletes a node's pod, which its controller replaces.",
  details: 'The pod gets its grace period, and loses its emptyDir volumes. The fault ends when the replacement starts.',
  graceful: true,
  effect: () => 'stopped',
  removesPod: true,
  needs: ['pod-deletion'],
  step: { make: node => deletePod(node) },
  hazards: ({ kubernetes }) => (kubernetes && !kubernetes.lacks?.delete ? [asHazard(replaceablePod)] : []),
  lastsMs: returnMs,

  prepare: async (_parameters, node, context) => ({ pod: await replaceablePod(node, context) }),
  inject: ({ pod }, _node, context) => requestDeletion(prepared(pod), context),
  async prove({ pod }, _node, context) {
    using _ = watchForKill(prepared(pod), context)
    return await proveGone([prepared(pod)], context)
  },
  heal: () => Promise.resolve(),
  proveHealed: async (_parameters, node, context) => ({ proven: true, evidence: await awaitReturn(node, context) }),

  plan: (_parameters, node, target) => plannedRemoval(`delete the pod of ${node}, with its grace period`, node, target),
  undo: (_parameters, node) => `nothing: the controller of ${node} replaces its pod`,
}

export function plannedRemoval(request: string, node: string, target: Target): FaultPlan {
  return {
    do: [`with kubectl: ${request}`, ...plannedHook(node, target)],
    proof: ['no pod has its uid any more'],
    undoProof: [`wait up to ${returnMs / 1000}s for a new pod of ${node}`],
  }
}
