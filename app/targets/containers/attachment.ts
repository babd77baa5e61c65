// An attachment is everything that Haywire has added to an engine for one target: sidecars, placeholders, and a
// compose project that it started. Its file is written first, so that another process can remove them after a crash.
import { randomBytes } from 'node:crypto'
import { linkSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ownProject, removeProject } from '../../../harness/engine/attached/compose.ts'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { detachNodes } from '../../../harness/engine/attached/nodes.ts'
import { identityOf, isAlive, type ProcessIdentity } from '../../../harness/host/process-identity.ts'
import { readIfThere } from '../../../harness/host/read-file.ts'
import { registeredRuns, type RegisteredRun } from '../../../harness/host/run-registry.ts'
import { stateDir } from '../../../harness/host/state.ts'
import { ExitError, exitCodes } from '../../exit.ts'

export interface Attachment {
  id: string
  target: string
  socket: string
  owner: ProcessIdentity
  /** the compose command, while it starts the project; it leads a process group */
  compose?: ProcessIdentity
  /** Haywire has started the nodes, so their faults end with them */
  startsNodes?: true
}

export const attachmentsFolder = (): string => join(stateDir(), 'attachments')

/** Throws ExitError 3 if the target has one already. */
export function beginAttachment(target: string, socket: string): Attachment {
  const owner = identityOf(process.pid)
  if (!owner) throw new Error('cannot find this process in /proc; Haywire needs Linux')
  const attachment = { id: randomBytes(4).toString('hex'), target, socket, owner }
  const draft = writeDraft(attachment)
  try {
    linkSync(draft, pathOf(target))
  } catch (cause) {
    const other = attachmentOf(target)
    if (!other) throw cause
    throw new ExitError(
      exitCodes.unfit,
      isAlive(other.owner)
        ? `the cluster ${target} is in use by another Haywire (pid ${other.owner.pid}). Wait for it, or stop it.`
        : `an earlier run on ${target} has not cleaned up. Run \`haywire heal ${target}\`.`,
    )
  } finally {
    rmSync(draft)
  }
  return attachment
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
  mkdirSync(attachmentsFolder(), { recursive: true })
  return readdirSync(attachmentsFolder())
    .flatMap(file => (file.endsWith('.json') && attachmentOf(file.slice(0, -'.json'.length))) || [])
    .filter(({ owner }) => !isAlive(owner))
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
  const { id, target, socket, compose, startsNodes } = attachment
  if (!startsNodes && openRunsOn(attachment).length > 0) return false
  if (compose && isAlive(compose)) process.kill(-compose.pid, 'SIGKILL')
  await detachNodes({ socket, attachment: id })
  if (startsNodes) await removeProject(dockerAt(socket), ownProject(id))
  if (attachmentOf(target)?.id === id) rmSync(pathOf(target), { force: true })
  return true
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
