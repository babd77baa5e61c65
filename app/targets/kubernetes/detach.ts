// Removes what Haywire has added to a namespace. It may run in another process, more than once, and at any stage.
import { kubectl } from '../../../harness/kubernetes/kubectl.ts'
import { attachmentLabel } from '../../../harness/kubernetes/objects.ts'
import { dismissSidecars } from '../../../harness/kubernetes/sidecar.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'

export async function detachPods(access: KubernetesAccess & { attachment: string }): Promise<void> {
  await dismissSidecars(access)
  await kubectl(access, ['delete', 'pods', `--selector=${attachmentLabel}=${access.attachment}`, '--now'])
}
