// The disks that Haywire has made for a target's `dataDirectories`: finds them, tests them, and syncs them.
import type { Access, Disks } from '../../access.ts'
import { dataDirectoriesOf, dataNodesOf } from '../../target/target.ts'
import { messageOf } from '../../text/error-text.ts'

export function disksOf(node: string, access: Access): Disks {
  const disks = dataDirectoriesOf(access.target).length > 0 ? access.power(node).disks : undefined
  if (disks) return disks
  throw new Error('Haywire adds disks only to a cluster folder, and to a compose project that it starts itself')
}

/** The data directory that holds the path; the first one for a relative path. Throws if there is none. */
export function directoryOf(path: string, { target }: Access): string {
  const directories = dataDirectoriesOf(target)
  const found = directories.find(directory => !path.startsWith('/') || `${path}/`.startsWith(`${directory}/`))
  if (found !== undefined) return found
  throw new Error(`${path} is in none of the target's \`dataDirectories\` (${directories.join(', ') || 'it has none'})`)
}

/** Says what is on the disks. Rejects if a node lacks one, or if no node has written to a directory that the user named. */
export async function inspectDisks(access: Access): Promise<string> {
  const { dataDirectories = [], nodes } = access.target
  const count = (node: string, directory: string): Promise<number> =>
    disksOf(node, access)
      .countFiles(directory)
      .catch((cause: unknown) => {
        throw new Error(`${directory} of ${node}: ${messageOf(cause)}`, { cause })
      })
  const found: string[] = []
  const empty: string[] = []
  for (const directory of dataDirectories) {
    const counts = await Promise.all(dataNodesOf(nodes).map(({ name }) => count(name, directory)))
    if (counts.every(files => files === 0)) empty.push(directory)
    found.push(`${directory} has a disk of its own on each node (files: ${counts.join(', ')})`)
  }
  if (empty.length >= (access.target.inheritsDataDirectories ? dataDirectories.length : 1))
    throw new Error(`${empty[0]} has no files on any node; name the directory in which the cluster stores its data`)
  if (access.target.inheritsDataDirectories) await requireNoOtherData(access)
  return found.join('; ')
}

/** Prints a file in the container's own layer that one of its processes has open for writing. */
const writtenOutsideVolumes = `layer=$(awk '$5 == "/" { id = $1 } END { print id }' /proc/1/mountinfo) || exit
for info in $(grep -ls "^mnt_id:[[:space:]]*$layer\\$" /proc/[0-9]*/fdinfo/*); do
  fd=\${info%info/*}/\${info##*/}
  grep -qs '^flags:.*[12]$' "$info" && [ -f "$fd" ] && [ "$(stat -Lc %h "$fd")" -gt 0 ] && readlink "$fd" && break
done; :`

/** Nobody has said that these volumes hold the data. They may have only logs, and the data would survive untested. */
async function requireNoOtherData(access: Access): Promise<void> {
  for (const { name } of dataNodesOf(access.target.nodes)) {
    const { code, stdout, stderr } = await access.root(name).run(writtenOutsideVolumes)
    if (code !== 0) throw new Error(`the open files of ${name} cannot be listed: ${stderr.trim()}`)
    const file = stdout.trim()
    if (file !== '')
      throw new Error(`${name} writes to ${file}, which is on no volume; name the directories that hold the data`)
  }
}

export async function syncDisks(access: Access): Promise<void> {
  const { target } = access
  // A witness in a compose project gets no disk.
  const nodes = target.compose === undefined ? target.nodes : dataNodesOf(target.nodes)
  await Promise.all(nodes.map(({ name }) => disksOf(name, access).sync(dataDirectoriesOf(target))))
}
