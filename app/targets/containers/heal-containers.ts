// The part of `haywire heal` that concerns a user's containers or pods.
import { dockerAt, ignoring } from '../../../harness/engine/attached/docker.ts'
import { createSidecar } from '../../../harness/engine/attached/sidecar.ts'
import type { HealReport } from '../../../harness/leases/heal.ts'
import { attachedContainerOf, type Target } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { abandonedAttachments, attachmentOf, release, requireItsCluster } from './attachment.ts'

/**
 * Replaces the sidecars that someone has removed, since healing needs them. Resolves with false if all of the target's
 * containers are gone, and their faults with them.
 */
export async function readyForHealing({ name, nodes, kubernetes }: Target): Promise<boolean> {
  try {
    if (kubernetes) await requireItsCluster(name, kubernetes)
  } catch (error) {
    // By deleting the attachment's file, the user says that the namespace is gone.
    if (attachmentOf(name)?.id !== kubernetes?.attachment) return false
    throw error
  }
  const containers = nodes.flatMap(node => attachedContainerOf(node) ?? [])
  let gone = 0
  for (const container of containers)
    if (await dockerAt(container.socket).getContainer(container.id).inspect().catch(ignoring(404)))
      await createSidecar(container).catch(ignoring(409))
    else gone += 1
  return gone === 0 || gone < containers.length
}

/** Removes the attachments of dead runs: of all targets, or of the one with that name. */
export async function releaseAbandoned(name: string | undefined, say: (line: string) => void): Promise<HealReport[]> {
  const reports: HealReport[] = []
  for (const attachment of abandonedAttachments().filter(({ target }) => name === undefined || target === name)) {
    const what = `${attachment.startsNodes ? 'compose project' : 'sidecars'} of ${attachment.target}`
    try {
      if (!(await release(attachment))) continue
      say(`removed the ${what}, whose run is gone`)
      reports.push({ healed: [`removed the ${what}, whose run is gone`], left: [] })
    } catch (error) {
      reports.push({ healed: [], left: [`the ${what}: ${messageOf(error)}`] })
    }
  }
  return reports
}
