// Backs up and restores a peer through its web UI.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { addressFields, restart, save } from './clustering.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Expressway } from './expectations.ts'
import type { FileToSend, PeerPages } from '../access/pages.ts'
import { Unreadable } from '../../../unreadable.ts'
import { textOf } from '../../../text/error-text.ts'

const page = ['Maintenance', 'Backup and restore']
const passwords = ['Encryption password', 'Confirm encryption password']
const createBackup = 'Create system backup file'
/** Not a secret: the backup file never leaves this run. */
const password = 'haywire'

/** Downloads a backup of a peer from its web interface. */
export function backUp(expressway: Expressway, node: ClusterNode): Promise<FileToSend> {
  const { story } = expressway
  return story.step(message('step.back-up', 'back up {node}', { node }), () =>
    expressway.pagesOf(node).download(
      page,
      passwords.map(fill => ({ fill, value: password })),
      createBackup,
      story.signal,
    ),
  )
}

/** Expects a star on the required password fields, and no backup if they are left empty. */
export async function expectStars(expressway: Expressway, node: ClusterNode, options: ExpectOptions): Promise<void> {
  const { cluster, story } = expressway
  const pages = expressway.pagesOf(node)
  const starred = await story.step(
    message('step.which-fields-have-star', 'find the required fields of {page} on {node}', {
      page: page.join(' > '),
      node,
    }),
    () =>
      requiredFields(pages, story.signal).catch((error: unknown) =>
        cluster.target.twin ? Promise.reject(error) : textOf(error),
      ),
  )
  // No document says which pages have stars, so a real peer may have none here.
  if (starred.length === 0 && !cluster.target.twin) return
  await story.expect(message('step.backup-without-password', 'a backup of {node} without a password', { node }), {
    check: 'gui-as-documented',
    expected: 'the password fields have a star, and no backup is made',
    ...(typeof starred === 'string' ? { unreadable: starred } : { acts: true }),
    ...options,
    look: async signal => {
      const isMade = await pages.givesFile(page, createBackup, signal)
      return {
        value: starred,
        satisfied: starred.length > 0 && !isMade,
        observed: `fields with a star: ${[starred].flat().join(', ') || 'none'}; ${isMade ? 'a' : 'no'} backup was made`,
      }
    },
  })
}

async function requiredFields(pages: PeerPages, signal: AbortSignal): Promise<string[]> {
  if (!(await pages.offers(page, createBackup, signal))) throw new Unreadable(`the page has no button ${createBackup}`)
  return pages.starred(page, passwords, signal)
}

/**
 * Restores a reset peer from its backup and returns it to the cluster. If the backup has no peer addresses, it saves
 * `addresses` and restarts the peer.
 */
export async function rejoin(
  expressway: Expressway,
  node: ClusterNode,
  { backup, addresses }: { backup: FileToSend; addresses: string[] },
): Promise<void> {
  await restore(expressway, node, backup)
  if ((await expressway.addresses(node)).length > 0) return
  await save(expressway, node, addressFields(addresses))
  await restart(expressway, node)
}

/** Restores a backup through the web UI, and waits until the peer has restarted and answers again. */
export async function restore(expressway: Expressway, node: ClusterNode, file: FileToSend): Promise<void> {
  const { story } = expressway
  await story.step(message('step.restore-backup', 'restore the backup of {node}', { node }), () =>
    expressway
      .pagesOf(node)
      .administer(
        page,
        [
          { choose: 'Upload the system backup file', file },
          { fill: 'Decryption password', value: password },
          { press: 'Upload system backup file' },
          { press: 'Continue with system restore' },
        ],
        story.signal,
      ),
  )
  await expressway.comesBack(node)
  // The restart has ended the browser session.
  await expressway.pagesOf(node).close()
}
