// Finds the file system of a node's database, decides whether a fault may touch it, and tests whether it is writable.
import { quote } from '../../access.ts'
import type { FaultContext } from '../../fault.ts'
import { databaseDiskOf, type Target } from '../../target/target.ts'
import { asRoot, type NodeAccess } from '../on-node.ts'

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

/** A node needs these to log, to let Haywire in and to run its commands. Hardened nodes mount each separately. */
export const systemFolders = '/ /var /var/log /var/log/audit /tmp'

/** The result of a test write as the database's user. */
export type WriteEnd = 'written' | 'no space' | 'read-only'

/** Throws unless the target names a disk that is separate from those of the node's operating system. */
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
${mountColumn('MAJ:MIN,FSTYPE,TARGET', path)}
${deviceOf('/')}
stat --file-system --format '%S %b' ${path}
readlink -f "/sys/dev/block/$(${deviceOf(path)})"`,
    context,
  )
  const disk = { path, user, ...readDisk(said, node, path) }
  // Otherwise it is a disk that Haywire has made, to be thrown away.
  const shared = context.access.target.databaseDisk && (await systemFolderWith(path, node, context))
  if (shared)
    throw new Error(
      `${path} is on the file system of ${shared} of ${node}: ` +
        'a disk fault there could break the node and lock Haywire out',
    )
  return disk
}

/** For `--plan`: the disk as far as the target file tells it. */
export function assumedDisk(target: Target): DatabaseDisk {
  return { path: 'PATH', user: 'USER', ...databaseDiskOf(target), mountPoint: 'MOUNT_POINT', type: '', sizeGiB: 0 }
}

/** For `--plan`: what `tryWrite` does. */
export function plannedWrite(node: string, target: Target): string {
  const { user, path } = assumedDisk(target)
  return `as ${user} on ${node}: try to write 4 KiB to a new file in ${path}, and delete it`
}

/** The folder of the operating system that is on the same file system as the path, if there is one. */
export async function systemFolderWith(path: string, node: string, context: NodeAccess): Promise<string | undefined> {
  const script = `own=$(${deviceOf(path)}) || exit 1
for folder in ${systemFolders}; do [ "$(${deviceOf('$folder')})" != "$own" ] || echo "shares $folder"; done`
  return /^shares (.+)$/m.exec(await asRoot(node, script, context))?.[1]
}

/** A shell command that prints the device of a path. Unlike `stat`, it is the same for all subvolumes of a Btrfs. */
export function deviceOf(path: string): string {
  return mountColumn('MAJ:MIN', path)
}

export function mountColumn(column: string, path: string): string {
  return `findmnt --noheadings --raw --first-only --output ${column} --target ${path}`
}

/** A shell condition. A cluster manager may unmount the disk, which leaves its path on another file system. */
export function isMounted({ path, mountPoint, uuid }: DatabaseDisk & { uuid?: string }): string {
  const is = (column: string, value: string): string => `[ "$(${mountColumn(column, path)})" = ${quote(value)} ]`
  return [is('TARGET', mountPoint), ...(uuid === undefined ? [] : [is('UUID', uuid)])].join(' && ')
}

/** Shell commands to run before a write, so that it cannot reach the file system below the mount point. */
export function onlyIfMounted(disk: DatabaseDisk): string {
  return `${isMounted(disk)} || { echo "${disk.path} is no longer mounted" >&2; exit 1; }`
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
