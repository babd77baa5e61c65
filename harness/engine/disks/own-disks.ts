// Controls the disks of a node's data directories, through the container that has mounted them.
import type { Disks } from '../../access.ts'
import { dockerContainers } from '../power.ts'
import { startStallHolder } from './stall-holder.ts'
import { damageProgram, diskProgram, pythonCommand } from './programs.ts'

export interface DiskOwner {
  socket: string
  container: string
  /** where that container has mounted the disk of one of the node's directories */
  folderOf: (directory: string) => string
}

export function ownDisks(owner: DiskOwner): Disks {
  const { folderOf } = owner
  const inspect = (directory: string): Promise<string> =>
    runIn(owner, pythonCommand(diskProgram, 'inspect', folderOf(directory)))
  const damage = (...words: string[]): Promise<string> => runIn(owner, pythonCommand(damageProgram, ...words))
  return {
    countFiles: async directory => (JSON.parse(await inspect(directory)) as { files: number }).files,
    async sync(directories) {
      await runIn(owner, ['sync', '--file-system', ...directories.map(folderOf)])
    },
    freeze: async directory => startStallHolder(owner, await inspect(directory)),
    findFile: async (directory, pattern) => JSON.parse(await damage('find', folderOf(directory), pattern)) as never,
    async damage(lease, { directory, file, how, offset }) {
      await damage('apply', lease, folderOf(directory), file, how, String(offset))
    },
    damageState: async lease => (await damage('state', lease)) as never,
    async repair(lease) {
      await damage('repair', lease)
    },
  }
}

/** Resolves with the command's output. Rejects with its last line unless it exits 0. */
export async function runIn(
  { socket, container }: Pick<DiskOwner, 'socket' | 'container'>,
  command: string[],
): Promise<string> {
  const { code, output } = await dockerContainers(socket).execute(container, command)
  if (code !== 0) throw new Error(output.trim().split('\n').at(-1) || `${command.join(' ')} exited ${code}`)
  return output.trim()
}
