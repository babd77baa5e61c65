// Decides which of a selector's pods can be members.
import { hasEnded, type Pod } from './objects.ts'

/** Backup and setup Jobs often have the members' labels. A pod with a generated name never returns once it ends. */
export function mayBeMember(pod: Pod): boolean {
  const controller = controllerOf(pod)
  const returns = controller !== undefined && !hasGeneratedName(pod)
  return controller?.kind !== 'Job' && (returns || (!hasEnded(pod) && pod.metadata.deletionTimestamp === undefined))
}

/** Why a fault in this pod would hit its worker, if so. */
export function whyUnsafe({ metadata: { name }, spec }: Pod): string | undefined {
  if (spec.hostNetwork) return `the pod ${name} has hostNetwork, so a network fault would cut off its whole worker`
  return spec.hostPID ? `the pod ${name} has hostPID, so a fault could kill any process of its worker` : undefined
}

export function controllerOf({ metadata }: Pod): { kind: string; name: string } | undefined {
  return metadata.ownerReferences?.find(({ controller }) => controller)
}

/** Such as `StatefulSet db`. All ReplicaSets of a Deployment are one workload. */
export function workloadOf(pod: Pod): string {
  const { kind, name } = controllerOf(pod) ?? { kind: 'Pod', name: pod.metadata.name }
  const hash = pod.metadata.labels?.['pod-template-hash']
  return kind === 'ReplicaSet' && hash ? `Deployment ${name.replace(`-${hash}`, '')}` : `${kind} ${name}`
}

/** A StatefulSet sets `generateName` too, but does not use it. */
export function hasGeneratedName(pod: Pod): boolean {
  return pod.metadata.generateName !== undefined && controllerOf(pod)?.kind !== 'StatefulSet'
}
