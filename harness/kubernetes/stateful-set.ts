// Reads the StatefulSet that controls a pod.
import { failedAs, kubectlJson, type KubectlAccess } from '../host/kubectl.ts'
import { controllerOf } from './membership.ts'
import type { Metadata, Pod } from './objects.ts'

interface StatefulSet {
  metadata: Metadata
  spec: { updateStrategy?: { type?: string } }
  status: { updateRevision?: string }
}

/** Undefined if it has none, or if that cannot be read. */
export async function statefulSetOf(
  pod: Pod,
  access: KubectlAccess,
  signal?: AbortSignal,
): Promise<StatefulSet | undefined> {
  const owner = controllerOf(pod)
  if (owner?.kind !== 'StatefulSet') return undefined
  const path = `/apis/apps/v1/namespaces/${access.namespace}/statefulsets/${owner.name}`
  return kubectlJson<StatefulSet>(access, ['get', '--raw', path], { signal }).catch((error: unknown) => {
    // The right to read it is optional, and another API group may have a kind of that name.
    if (!failedAs(error, 'forbidden', 'not-found')) throw error
    return undefined
  })
}
