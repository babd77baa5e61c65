// An attachment is everything that Haywire has added to an engine or a namespace for one target: sidecars, helpers,
// and a compose project that it started. Its file is written first, so that another process can remove them later.
import { randomBytes } from 'node:crypto'
import { linkSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ownProject, removeProject } from '../../../harness/engine/attached/compose.ts'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { detachNodes } from '../../../harness/engine/attached/nodes.ts'
import { isAlive, ownIdentity, type ProcessIdentity } from '../../../harness/host/process-identity.ts'
import { readIfThere } from '../../../harness/host/read-file.ts'
import { registeredRuns, type RegisteredRun } from '../../../harness/host/run-registry.ts'
import { stateDir } from '../../../harness/host/state.ts'
import { requireSameCluster } from '../../../harness/kubernetes/identity.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'
import { textOf } from '../../../harness/text/error-text.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { detachPods } from '../kubernetes/detach.ts'

/** The engine's socket, or the namespace and the names of the members. */
export type Place = { socket: string } | { kubernetes: KubernetesAccess; pods: string[] }

export type Attachment = Place & {
  id: string
  target: string
  owner: ProcessIdentity
  /** the compose command, while it starts the project; it leads a process group */
  compose?: ProcessIdentity
  /** Haywire has started the nodes, so their faults end with them */
  startsNodes?: true
}

export const attachmentsFolder = (): string => join(stateDir(), 'attachments')

/** Throws ExitError 3 if the target has one already. */
export function beginAttachment(target: string, place: Place): Attachment {
  const owner = ownIdentity()
  const attachment = { id: randomBytes(4).toString('hex'), target, ...place, owner }
  const draft = writeDraft(attachment)
  try {
    linkSync(draft, pathOf(target))
  } catch (cause) {
    const other = attachmentOf(target)
    throw other ? inUseBy(other) : cause
  } finally {
    rmSync(draft)
  }
  // Two target files may select the same pods.
  const rival = allAttachments().find(other => other.id !== attachment.id && sharePods(other, place))
  if (!rival) return attachment
  rmSync(pathOf(target))
  throw inUseBy(rival)
}

export function updateAttachment(attachment: Attachment): void {
  renameSync(writeDraft(attachment), pathOf(attachment.target))
}

export function attachmentOf(target: string): Attachment | undefined {
  const text = readIfThere(pathOf(target))
  return text === undefined ? undefined : (JSON.parse(text) as Attachment)
}

/** Those whose process has ended. */
export function abandonedAttachments(): Attachment[] {
  return allAttachments().filter(({ owner }) => !isAlive(owner))
}

function allAttachments(): Attachment[] {
  mkdirSync(attachmentsFolder(), { recursive: true })
  return readdirSync(attachmentsFolder()).flatMap(
    file => (file.endsWith('.json') && attachmentOf(file.slice(0, -'.json'.length))) || [],
  )
}

/** The runs on the attachment that are not fully healed. */
export function openRunsOn({ target, owner }: Attachment): RegisteredRun[] {
  return registeredRuns().filter(
    run => run.target === target && run.harness.pid === owner.pid && run.harness.startTime === owner.startTime,
  )
}

/**
 * Removes what has the attachment's id, and nothing else. Resolves with false, and removes nothing, if a user's
 * containers may still have a fault: their sidecars are needed to undo it.
 */
export async function release(attachment: Attachment): Promise<boolean> {
  const { id, target, compose, startsNodes } = attachment
  if (!startsNodes && openRunsOn(attachment).length > 0) return false
  if (compose && isAlive(compose)) process.kill(-compose.pid, 'SIGKILL')
  if ('kubernetes' in attachment) {
    await requireItsCluster(target, attachment.kubernetes)
    await detachPods({ ...attachment.kubernetes, attachment: id })
  } else {
    await detachNodes({ socket: attachment.socket, attachment: id })
    if (startsNodes) await removeProject(dockerAt(attachment.socket), ownProject(id))
  }
  if (attachmentOf(target)?.id === id) rmSync(pathOf(target), { force: true })
  return true
}

/** Only the user can tell a cluster that is gone from one that the context no longer reaches. */
export async function requireItsCluster(target: string, kubernetes: KubernetesAccess): Promise<void> {
  await requireSameCluster(kubernetes).catch((cause: unknown) => {
    const advice = `Restore the access, or delete ${pathOf(target)} if the namespace is gone for good`
    throw new Error(`${textOf(cause)}. ${advice}`, { cause })
  })
}

function inUseBy({ target, owner }: Attachment): ExitError {
  return new ExitError(
    exitCodes.unfit,
    isAlive(owner)
      ? `the cluster ${target} is in use by another Haywire (pid ${owner.pid}). Wait for it, or stop it.`
      : `an earlier run on ${target} has not cleaned up. Run \`haywire heal ${target}\`.`,
  )
}

function sharePods(a: Place, b: Place): boolean {
  if (!('kubernetes' in a && 'kubernetes' in b)) return false
  return a.kubernetes.namespaceUid === b.kubernetes.namespaceUid && a.pods.some(pod => b.pods.includes(pod))
}

function pathOf(target: string): string {
  return join(attachmentsFolder(), `${target}.json`)
}

/** A reader must never see a partial file. */
function writeDraft(attachment: Attachment): string {
  mkdirSync(attachmentsFolder(), { recursive: true })
  const path = join(attachmentsFolder(), `.${attachment.id}.tmp`)
  writeFileSync(path, JSON.stringify(attachment))
  return path
}
