// Removes what Haywire has added to a namespace. It may run in another process, more than once, and at any stage.
import { dismissSidecars } from '../../../harness/kubernetes/sidecar.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'
import { closeRelay } from '../../../harness/kubernetes/clients/relay.ts'
import { deleteClients } from '../../../harness/kubernetes/clients/pods.ts'

export async function detachPods(access: KubernetesAccess & { attachment: string }): Promise<void> {
  closeRelay(access.attachment)
  await deleteClients(access)
  await dismissSidecars(access)
}
