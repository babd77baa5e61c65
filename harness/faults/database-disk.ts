// Finds the file system of a node's database, decides whether a fault may touch it, and tests whether it is writable.
import type { FaultContext } from '../fault.ts'
import { databaseDiskOf } from '../target.ts'
import { asRoot } from './on-node.ts'

export interface DatabaseDisk {
  path: string
  user: string
  mountPoint: string
  /** the kernel's name, such as `loop0` or `sdb1`; absent if it is not on a single device */
  device?: string
  /** `ext4` */
  type: string
  sizeGiB: number
}

/** Network and cluster file systems are shared with other nodes, and a ZFS dataset with the rest of its pool. */
const sharedTypes = /^(?:nfs4?|cifs|smb3|ceph|fuse\.glusterfs|gfs2|ocfs2|zfs)$/

/** The result of a test write as the database's user. */
export type WriteEnd = 'written' | 'no space' | 'read-only'

/** Throws unless the target names a disk that is separate from the node's root file system. */
export async function databaseDisk(
  node: string,
  context: Pick<FaultContext, 'access' | 'signal'>,
): Promise<DatabaseDisk> {
  const named = databaseDiskOf(context.access.target)
  if (!named)
    throw new Error(`the target ${context.access.target.name} has no separate database disk (add \`databaseDisk\`)`)
  const { path, user } = named
  const said = await asRoot(
    node,
    `set -e
findmnt --noheadings --raw --first-only --output MAJ:MIN,FSTYPE,TARGET --target ${path}
findmnt --noheadings --raw --first-only --output MAJ:MIN --target /
stat --file-system --format '%S %b' ${path}
readlink -f "/sys/dev/block/$(findmnt --noheadings --raw --first-only --output MAJ:MIN --target ${path})"`,
    context,
  )
  return { path, user, ...readDisk(said, node, path) }
}

/** Throws if it is the root file system, or if the output cannot be parsed. */
export function readDisk(
  said: string,
  node: string,
  path: string,
): Pick<DatabaseDisk, 'mountPoint' | 'device' | 'type' | 'sizeGiB'> {
  const [, number = '', type = '', mountPoint = '', rootNumber = '', blockBytes = '', blocks = '', link = ''] =
    /^(\d+:\d+) (\S+) (\S+)\n(\d+:\d+)\n(\d+) (\d+)\n(\S*)\s*$/.exec(said) ?? []
  if (number === '') throw new Error(`cannot find the file system of ${path} on ${node}: ${JSON.stringify(said)}`)
  if (number === rootNumber)
    throw new Error(
      `${path} is on the root file system of ${node}: a disk fault there could break the node and lock Haywire out`,
    )
  if (sharedTypes.test(type))
    throw new Error(`${path} of ${node} is on ${type}, whose space is shared: a disk fault there would harm others too`)
  const device = link.split('/').at(-1) ?? ''
  return {
    mountPoint,
    type,
    sizeGiB: (Number(blockBytes) * Number(blocks)) / 2 ** 30,
    ...(device === '' || device === number ? {} : { device }),
  }
}

/** The file system that `prepare` found. */
export function known<D extends DatabaseDisk>(found: D | undefined): D {
  if (!found) throw new Error('the file system is not known: call prepare first')
  return found
}

/** Writes one block as the database's user and deletes it. Throws on an error that neither disk fault causes. */
export async function tryWrite(
  { path, user }: Pick<DatabaseDisk, 'path' | 'user'>,
  node: string,
  context: Pick<FaultContext, 'access' | 'signal' | 'lease'>,
): Promise<WriteEnd> {
  const file = `${path}/haywire-${context.lease}.probe`
  const said = await asRoot(
    node,
    `said=$(LC_ALL=C runuser -u ${user} -- dd if=/dev/zero of=${file} bs=4096 count=1 conv=fsync 2>&1) && said=written
rm -f ${file} 2>/dev/null
printf '%s\\n' "$said"`,
    context,
  )
  if (said.trim() === 'written') return 'written'
  if (said.includes('No space left on device')) return 'no space'
  if (said.includes('Read-only file system')) return 'read-only'
  throw new Error(`${user} on ${node} could not write to ${path}: ${said.trim()}`)
}
