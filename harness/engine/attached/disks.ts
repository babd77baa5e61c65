// Gives the data directories of a compose project disks of their own. One helper container, the disk host, holds the
// images and keeps them mounted, so the page cache outlives a node until a power loss drops it. The engine mounts each
// disk into its node as a volume. Removing the containers frees the loop devices.
import type Docker from 'dockerode'
import { quote, type Disks } from '../../access.ts'
import { dataDiskGiB, type ContainerAccess, type ContainerDisk } from '../../target/target.ts'
import { ownDisks, runIn } from '../disks/own-disks.ts'
import { diskHelperConfig, diskProgram, diskPrograms, ownDiskFile, pythonCommand } from '../disks/programs.ts'
import { Engine } from '../engine.ts'
import { composeLabels, ownProject } from './compose.ts'
import { dockerAt, helperOptions } from './docker.ts'

export type DiskHostAccess = Pick<ContainerAccess, 'socket' | 'image' | 'attachment'>

/** The kernel frees a loop device within a second of the last unmount. */
const releasedWithinS = 3

/** Makes an empty disk for each directory of each service, and resolves with them by service. */
export async function makeDisks(
  services: string[],
  directories: string[],
  shared: DiskHostAccess,
): Promise<Map<string, ContainerDisk[]>> {
  const project = ownProject(shared.attachment)
  const disksOf = (service: string): ContainerDisk[] =>
    directories.map((directory, index) => ({ directory, volume: `${project}-${service}-disk-${index + 1}` }))
  const docker = dockerAt(shared.socket)
  const host = await docker.createContainer({
    ...helperOptions(shared, 'disks'),
    name: diskHost(shared).container,
    Cmd: ['sleep', 'infinity'],
    StopSignal: 'SIGKILL',
    HostConfig: diskHelperConfig,
  })
  await new Engine(shared.socket).putFiles(host.id, diskPrograms)
  await host.start()
  const all = services.flatMap(disksOf)
  await runIn(diskHost(shared), ['sh', '-ec', all.map(mountScript).join('\n')])
  const { State } = await host.inspect()
  for (const disk of all)
    await docker.createVolume({
      Name: disk.volume,
      Labels: { [composeLabels.project]: project },
      // Unlike /dev/loopN, this path can never lead to a disk of somebody else.
      DriverOpts: { type: 'ext4', device: `/proc/${State.Pid}/root${deviceOf(disk)}` },
    })
  return new Map(services.map(service => [service, disksOf(service)]))
}

/** The content of a compose file that mounts the disks, in place of any other volume at the same directories. */
export function composeOverride(disks: Map<string, ContainerDisk[]>): object {
  // With SELinux, `z` labels a disk for use by containers.
  const mounts = (own: ContainerDisk[]): string[] => own.map(({ volume, directory }) => `${volume}:${directory}:z`)
  return {
    services: Object.fromEntries([...disks].map(([service, own]) => [service, { volumes: mounts(own) }])),
    volumes: Object.fromEntries([...disks.values()].flat().map(({ volume }) => [volume, { external: true }])),
  }
}

/** The data in such a volume would survive every power loss, and the run would claim to have tested it. */
export function requireNoVolumeInside(disks: ContainerDisk[], { Mounts }: Docker.ContainerInspectInfo): void {
  for (const { directory } of disks) {
    const inside = Mounts.find(({ Destination, RW }) => RW && Destination.startsWith(`${directory}/`))?.Destination
    if (inside !== undefined)
      throw new Error(`${inside} is a volume of its own inside ${directory}; name it in \`dataDirectories\` instead`)
  }
}

/** Drops what was not synced. Call it once the node's processes are dead, so that none of them sees an I/O error. */
export async function shutDownDisks(node: ContainerAccess): Promise<void> {
  if (!node.disks) return
  const shutDown = pythonCommand(diskProgram, 'shut-down', ...node.disks.map(folderOf)).join(' ')
  await runIn(diskHost(node), ['sh', '-ec', `rm -f ${node.disks.map(deviceOf).join(' ')}\n${shutDown}`])
}

/** Mounts the disks that were shut down anew, as the node's boot would. */
export async function remountDisks(node: ContainerAccess): Promise<void> {
  if (!node.disks) return
  const remount = async (disk: ContainerDisk): Promise<string> => {
    // The engine would give the node the mount that such a container still has.
    const [user] = await dockerAt(node.socket).listContainers({ filters: { volume: [disk.volume] } })
    const inUse = `the disk of ${disk.directory} is still mounted in the container ${user?.Names[0]?.slice(1)}`
    const script = user ? `echo ${quote(inUse)}; exit 1` : `${unmountScript(disk)}\n${mountScript(disk)}`
    return `if [ ! -e ${deviceOf(disk)} ]; then\n${script}\nfi`
  }
  await runIn(diskHost(node), ['sh', '-ec', (await Promise.all(node.disks.map(remount))).join('\n')])
}

export function containerDisks(node: ContainerAccess): Disks | undefined {
  const { disks } = node
  if (!disks) return undefined
  const folders = new Map(disks.map(disk => [disk.directory, folderOf(disk)]))
  return ownDisks({ ...diskHost(node), folderOf: directory => folders.get(directory) ?? directory })
}

function diskHost({ socket, attachment }: DiskHostAccess): { socket: string; container: string } {
  return { socket, container: `haywire-disks-${attachment}` }
}

function folderOf({ volume }: ContainerDisk): string {
  return `/disks/${volume}`
}

/** The device file exists only while the disk is usable. */
function deviceOf({ volume }: ContainerDisk): string {
  return `/dev/${volume}`
}

function mountScript(disk: ContainerDisk): string {
  const folder = folderOf(disk)
  return `${ownDiskFile.path} ${folder} ${dataDiskGiB}G
mountpoint -q ${folder} || { cat /run/no-own-disk; exit 1; }
mknod ${deviceOf(disk)} b $(mountpoint --fs-devno ${folder} | tr : ' ')`
}

/**
 * While anything else has the old file system mounted, a new mount of its image would get that one again. Any process
 * that has copied the host's mounts does, such as a sandboxed service. The disk then continues as a copy of the image.
 */
function unmountScript(disk: ContainerDisk): string {
  const folder = folderOf(disk)
  const image = `/own-disks${folder}.img`
  const untilReleased = `while losetup --associated ${image} | grep -q .; do sleep 0.02; done`
  return `! mountpoint -q ${folder} || umount ${folder}
if ! timeout ${releasedWithinS} sh -c ${quote(untilReleased)}; then
  cp --sparse=always ${image} ${image}.new
  mv ${image}.new ${image}
fi`
}
