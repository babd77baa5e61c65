// Removes what Haywire has added to a namespace. It may run in another process, more than once, and at any stage.
import { dismissSidecars } from '../../../harness/kubernetes/sidecar.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'
import { closeRelay } from '../../../harness/kubernetes/clients/relay.ts'
import { deleteClients } from '../../../harness/kubernetes/clients/pods.ts'
import { stopWatching } from '../../../harness/kubernetes/members.ts'
import { forgetSuccessors } from '../../../harness/kubernetes/successors.ts'

export async function detachPods(access: KubernetesAccess & { attachment: string }): Promise<void> {
  closeRelay(access.attachment)
  stopWatching(access.attachment)
  try {
    await deleteClients(access)
  } finally {
    await dismissSidecars(access)
  }
  forgetSuccessors(access.attachment)
}
