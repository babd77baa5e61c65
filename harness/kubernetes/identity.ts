// Ties a run to one cluster. A context is only a name, which another kubeconfig may give to another cluster.
import type { KubernetesAccess } from '../target/target.ts'
import { ownKubeconfig } from '../host/kubeconfig.ts'
import { failedAs, KubectlError, kubectlJson } from '../host/kubectl.ts'
import type { Metadata } from './objects.ts'

/** Records the kubeconfig of this shell, and the namespace that it leads to. */
export async function identified(written: KubernetesAccess, signal?: AbortSignal): Promise<KubernetesAccess> {
  const access = { ...written, kubeconfig: ownKubeconfig() }
  return { ...access, namespaceUid: await namespaceUidOf(access, signal) }
}

/** Rejects with a KubectlError unless the context still leads to the recorded namespace. */
export async function requireSameCluster(access: KubernetesAccess, signal?: AbortSignal): Promise<void> {
  const { context, namespace, namespaceUid, kubeconfig } = access
  if (namespaceUid === undefined) return
  try {
    if ((await namespaceUidOf(access, signal)) === namespaceUid) return
  } catch (error) {
    if (!failedAs(error, 'not-found')) throw error
  }
  throw new KubectlError(
    'other',
    `the context ${context} in ${kubeconfig} now leads to another cluster, or the namespace ${namespace} was deleted`,
  )
}

async function namespaceUidOf(access: KubernetesAccess, signal: AbortSignal | undefined): Promise<string> {
  const words = ['get', '--raw', `/api/v1/namespaces/${access.namespace}`]
  return (await kubectlJson<{ metadata: Metadata }>(access, words, { signal })).metadata.uid
}
