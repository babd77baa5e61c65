// Finds the data that a compose project of Haywire's would share with its user: files of the host, and volumes that
// the project has not created.
import { readdirSync, statSync } from 'node:fs'
import type Docker from 'dockerode'

type Mount = Docker.ContainerInfo['Mounts'][number]
type Listed = Pick<Docker.ContainerInfo, 'Names' | 'Mounts'>

/** Many containers share these folders, and no server keeps its data in them. */
const systemFolders = /^\/(?:(?:dev|etc|proc|sys|run|var\/run|(?:usr\/)?lib\/modules)(?:\/|$)|tmp$|$)/
const anonymousVolume = /^[0-9a-f]{64}$/

/** Turns each volume that is only another name for a folder of the host into a mount of that folder. */
export function withBoundFolders<T extends Listed>(
  containers: T[],
  volumes: Pick<Docker.VolumeInspectInfo, 'Name' | 'Options'>[],
): T[] {
  const resolved = (mount: Mount): Mount => {
    const { o = '', device } = volumes.find(({ Name }) => Name === mount.Name)?.Options ?? {}
    return device && /\br?bind\b/.test(o) ? { ...mount, Type: 'bind', Source: device } : mount
  }
  return containers.map(container => ({ ...container, Mounts: container.Mounts.map(resolved) }))
}

/** The writable mounts that outlast the project. `ownVolumes` are those that it has created. */
export function lastingMounts({ Mounts }: Listed, ownVolumes: string[]): Mount[] {
  return Mounts.filter(({ RW, Type, Name = '', Source }) =>
    Type === 'volume'
      ? RW && !ownVolumes.includes(Name) && !anonymousVolume.test(Name)
      : RW && Type === 'bind' && !systemFolders.test(Source),
  )
}

/** Names the mounts that may hold data. Throws if one of the `running` containers can write to one. */
export function existingData(mounts: Mount[], running: Listed[]): string[] {
  const found = mounts.filter(({ Type, Source }) => Type === 'volume' || mayHoldData(Source))
  for (const { Names, Mounts } of running) {
    const shared = Mounts.find(other => other.RW && found.some(mount => includes(mount, other)))
    if (shared)
      throw new Error(
        `the running container ${Names[0]?.slice(1)} uses ${called(shared)}, and a second server could corrupt it. ` +
          'Stop that container, mount the data read-only, or test the running nodes by naming each with `container`',
      )
  }
  return [...new Set(found.map(called))].sort()
}

/** A container that mounts a folder above the data is a workspace or a backup, not its server. */
function includes(mount: Mount, other: Mount): boolean {
  return mount.Type === 'volume' ? mount.Name === other.Name : `${other.Source}/`.startsWith(`${mount.Source}/`)
}

function called({ Type, Name, Source }: Mount): string {
  return Type === 'volume' ? `the volume ${Name}` : Source
}

function mayHoldData(path: string): boolean {
  try {
    const stats = statSync(path)
    return stats.isDirectory() ? readdirSync(path).length > 0 : stats.size > 0
  } catch (error) {
    // Only a database's own user may read its folder.
    return (error as NodeJS.ErrnoException).code === 'EACCES'
  }
}
