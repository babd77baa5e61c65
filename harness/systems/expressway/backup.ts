// A peer's backup as an administrator makes and restores it, by its pages.
import type { ClusterNode } from '../../cluster.ts'
import { message } from '../../message.ts'
import { addressFields, restart, save } from './clustering.ts'
import type { ExpectOptions } from '../expectations.ts'
import type { Expressway } from './expectations.ts'
import type { FileToSend } from './pages.ts'

const page = ['Maintenance', 'Backup and restore']
const passwords = ['Encryption password', 'Confirm encryption password']
const createBackup = 'Create system backup file'
/** It is a file of this run's, which nobody else gets. */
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

/** A star marks what has to be filled in: a backup without a password is not made. */
export async function expectStars(expressway: Expressway, node: ClusterNode, options: ExpectOptions): Promise<void> {
  const { cluster, story } = expressway
  const pages = expressway.pagesOf(node)
  const starred = await story.step(
    message('step.which-fields-have-star', 'which fields of {page} have a star on {node}', {
      page: page.join(' > '),
      node,
    }),
    () => pages.starred(page, passwords, story.signal),
  )
  // No document says on which pages there are stars.
  if (starred.length === 0 && !cluster.target.twin) return
  await story.expect(message('step.backup-without-password', 'a backup of {node} without a password', { node }), {
    check: 'gui-as-documented',
    expected: 'the fields for the password have a star, and there is no backup',
    acts: true,
    ...options,
    look: async signal => {
      const isMade = await pages.givesFile(page, createBackup, signal)
      return {
        value: starred,
        satisfied: starred.length > 0 && !isMade,
        observed: `${starred.join(' and ') || 'none'} with a star, and ${isMade ? 'a' : 'no'} backup`,
      }
    },
  })
}

/**
 * A peer that was reset gets its backup, and is back in its cluster: by the backup itself, or by its addresses, which are
 * saved again where it has none.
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

/** The peer restarts with it by itself, and answers again in the end. */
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
  // What its page shows leads nowhere any more.
  await expressway.pagesOf(node).close()
}
