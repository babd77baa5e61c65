// Keeps a member's data from being deleted with its pod, unless the run has `--destroy`.
import { failedAs, kubectl } from '../../host/kubectl.ts'
import type { MemberPod } from '../../kubernetes/members.ts'
import type { Volume } from '../../kubernetes/objects.ts'
import { execWords } from '../../kubernetes/tools.ts'
import type { KubernetesAccess } from '../../target/target.ts'

/** Rejects with the reason if the software may keep its data in a volume that ends with the pod. */
export async function requireNoLocalData(pod: MemberPod, access: KubernetesAccess, signal: AbortSignal): Promise<void> {
  // Beside a claim, such volumes are for sockets, logs and injected tools, so their files prove nothing.
  if (access.mayDeleteData || writablePaths(pod, volume => volume.persistentVolumeClaim !== undefined).length > 0)
    return
  const paths = writablePaths(pod, endsWithPod)
  if (paths.length === 0) return
  const find = ['find', '-H', ...paths, '-type', 'f', '-size', '+0c', '-print', '-quit']
  const lost = await kubectl(access, execWords({ pod: pod.name, container: pod.container }, find), { signal }).catch(
    (error: unknown) => {
      if (!failedAs(error, 'other')) throw error
      return `any files in ${paths.join(', ')}, which cannot be listed (${error.message})`
    },
  )
  if (lost.trim() !== '')
    throw new Error(
      `${pod.name} has no persistent volume claim, and a new pod would lack ${lost.trim()}. ` +
        'To accept that loss, add --destroy to `haywire run`',
    )
}

export function endsWithPod({ emptyDir, ephemeral }: Volume): boolean {
  return (emptyDir ?? ephemeral) !== undefined
}

function writablePaths({ object: { spec }, container }: MemberPod, isMeant: (volume: Volume) => boolean): string[] {
  const names = (spec.volumes ?? []).filter(isMeant).map(({ name }) => name)
  const mounts = spec.containers.find(({ name }) => name === container)?.volumeMounts ?? []
  return mounts.filter(({ name, readOnly }) => !readOnly && names.includes(name)).map(({ mountPath }) => mountPath)
}
