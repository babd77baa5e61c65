// Reads the machines that run the pods. Kubernetes calls them nodes, but Haywire's nodes are the pods.
import { kubernetesOf, type Target } from '../target/target.ts'
import { limited } from '../time/deadline.ts'
import { failedAs, kubectl, kubectlJson } from '../host/kubectl.ts'
import { membersOf, type MemberPod } from './members.ts'
import { isReady, type List, type Metadata, type Pod } from './objects.ts'

export interface Worker {
  metadata: Metadata
  spec: { unschedulable?: boolean; providerID?: string }
  status: { conditions?: { type: string; status: string }[]; addresses?: { address: string }[] }
}

/** A worker stays ready for about 50 s after it has lost power. */
export function readWorker(target: Target, worker: string, signal: AbortSignal): Promise<Worker> {
  return kubectlJson<Worker>(kubernetesOf(target), ['get', '--raw', `/api/v1/nodes/${worker}`], { signal })
}

/** Undefined if it was deleted, as by an autoscaler. */
export function findWorker(target: Target, worker: string, signal: AbortSignal): Promise<Worker | undefined> {
  return readWorker(target, worker, signal).catch((error: unknown) => {
    if (!failedAs(error, 'not-found')) throw error
    return undefined
  })
}

/** The worker's pods in all namespaces. */
export async function podsOn(target: Target, worker: string, signal: AbortSignal): Promise<Pod[]> {
  const path = `/api/v1/pods?fieldSelector=spec.nodeName=${worker}`
  return (await kubectlJson<List<Pod>>(kubernetesOf(target), ['get', '--raw', path], { signal })).items
}

/** The pods of the members that are on the worker now, by the members' names. */
export async function membersOn(target: Target, worker: string, signal: AbortSignal): Promise<Map<string, MemberPod>> {
  const found = new Map<string, MemberPod>()
  for (const { name } of target.nodes) {
    const pod = await membersOf(target).podOf(name, signal)
    if (pod?.worker === worker) found.set(name, pod)
  }
  return found
}

/** The API server forwards a request for a pod's log to its kubelet, so that shows at once whether the worker runs. */
export async function kubeletAnswers(
  target: Target,
  worker: string,
  { withinMs, signal }: { withinMs: number; signal: AbortSignal },
): Promise<boolean> {
  const [pod] = (await membersOn(target, worker, signal)).values()
  if (!pod) return isReady(await readWorker(target, worker, signal))
  const access = kubernetesOf(target)
  const log = `/api/v1/namespaces/${access.namespace}/pods/${pod.name}/log?container=${pod.container}&tailLines=0`
  using limit = limited(withinMs, signal)
  try {
    await kubectl(access, ['get', '--raw', log], { signal: limit.signal })
    return true
  } catch (error) {
    // The kubelet itself refuses the request if the container has not started.
    if (failedAs(error, 'other')) return error.message.includes('(BadRequest)')
    if (limit.expired) return false
    throw error
  }
}
