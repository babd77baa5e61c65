// Refuses a member whose pod would not return as it was, or whose worker must not be touched.
import { networkInterfaces } from 'node:os'
import type { WhyNot } from '../../fault.ts'
import { failedAs } from '../../host/kubectl.ts'
import { membersOf } from '../../kubernetes/members.ts'
import { controllerOf } from '../../kubernetes/membership.ts'
import { isReady, type Pod } from '../../kubernetes/objects.ts'
import { statefulSetOf } from '../../kubernetes/stateful-set.ts'
import { membersOn, readWorker, type Worker } from '../../kubernetes/workers.ts'
import { kubernetesOf } from '../../target/target.ts'
import { requireNoLocalData } from './local-data.ts'
import { referenceTo, runningPod, type OnCluster, type PodReference } from './pods.ts'
import { requirePromptStop } from './stop-hooks.ts'

/** The member's pod. Rejects with the reason if it must not be removed. */
export async function replaceablePod(node: string, context: OnCluster): Promise<PodReference> {
  const pod = await runningPod(node, context)
  const { name, object } = pod
  const controller = controllerOf(object)
  if (!controller) throw new Error(`the pod ${name} has no controller, so nothing would bring it back`)
  if (controller.kind === 'Node') throw new Error(`${name} is a static pod, which the API server cannot stop`)
  if (controller.kind === 'StatefulSet') await requireUpToDate(object, controller.name, context)
  if (['ReplicaSet', 'ReplicationController', 'Job'].includes(controller.kind))
    await requireNoOwnVolume(node, object, context)
  const access = kubernetesOf(context.access.target)
  await requirePromptStop(object, access, context.signal)
  await requireNoLocalData(pod, access, context.signal)
  return referenceTo(object, context.access.target)
}

/** The member's worker. Rejects with the reason unless the user has listed it, and it runs no other member. */
export async function ownWorker(node: string, context: OnCluster): Promise<Worker> {
  const { access, signal } = context
  const { worker = '' } = await runningPod(node, context)
  if (!kubernetesOf(access.target).workers?.includes(worker))
    throw new Error(`${node} runs on ${worker}, which is not in \`kubernetes.workers\``)
  const members = [...(await membersOn(access.target, worker, signal)).keys()]
  if (members.length > 1)
    throw new Error(
      `${members.join(' and ')} share the worker ${worker}, so they would be lost together. ` +
        'Spread them with podAntiAffinity',
    )
  const found = await readWorker(access.target, worker, signal)
  if (!isReady(found)) throw new Error(`the worker ${worker} is not ready`)
  return found
}

/** Whether Haywire runs at this address. A fault there would also end the guardian, which has to undo it. */
export function isOwnAddress(address: string | undefined): boolean {
  return Object.values(networkInterfaces()).some(links => links?.some(link => link.address === address))
}

/** A hazard that is what `look` rejects with. A missing right skips the fault too, and does not end the run. */
export function asHazard(look: (node: string, context: OnCluster) => Promise<unknown>): WhyNot {
  return async (node, context) => {
    try {
      await look(node, context)
      return undefined
    } catch (error) {
      if (failedAs(error, 'forbidden', 'other')) return error.message
      throw error
    }
  }
}

async function requireUpToDate(pod: Pod, owner: string, { access, signal }: OnCluster): Promise<void> {
  const { metadata } = pod
  const revision = metadata.labels?.['controller-revision-hash']
  if (revision === undefined) return
  const set = await statefulSetOf(pod, kubernetesOf(access.target), signal)
  if (set?.spec.updateStrategy?.type === 'OnDelete' && set.status.updateRevision !== revision)
    throw new Error(`the StatefulSet ${owner} has a pending update, which removing ${metadata.name} would roll out`)
}

/** These controllers do not wait for a pod to terminate. A volume that members share anyway is made for that. */
async function requireNoOwnVolume(node: string, pod: Pod, { access: { target }, signal }: OnCluster): Promise<void> {
  const others = target.nodes.filter(({ name }) => name !== node)
  const pods = await Promise.all(others.map(({ name }) => membersOf(target).podOf(name, signal)))
  const shared = pods.flatMap(other => (other ? writableVolumes(other.object) : []))
  const own = writableVolumes(pod).find(volume => !shared.includes(volume))
  if (own !== undefined)
    throw new Error(
      `the replacement of ${pod.metadata.name} would start while that pod terminates, and both could write to ${own}`,
    )
}

function writableVolumes({ spec }: Pod): string[] {
  const mounts = spec.containers.flatMap(({ volumeMounts = [] }) => volumeMounts.filter(({ readOnly }) => !readOnly))
  return (spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim: claim, hostPath }) => {
    if (!mounts.some(mount => mount.name === name)) return []
    if (claim) return `the volume claim ${claim.claimName}`
    return hostPath ? `${hostPath.path} on ${spec.nodeName}` : []
  })
}
