// Finds where the nodes of a new compose project keep their data: in volumes that the file or the image declares.
import { statSync } from 'node:fs'
import type Docker from 'dockerode'
import { lastingMounts } from './existing-data.ts'

type Listed = Pick<Docker.ContainerInfo, 'Names' | 'Mounts'>

/** As many as `dataDirectories` may have. */
const mostDirectories = 4

/**
 * The paths of the volumes that every node has to itself, and that start empty, so that a disk can replace them. There
 * are none if a node could keep its data in any other volume or folder, whose writes a power loss would not drop.
 */
export function dataVolumesOf(nodes: Listed[], project: { containers: Listed[]; ownVolumes: string[] }): string[] {
  const all = project.containers.flatMap(({ Mounts }) => Mounts)
  const pathsOn = (node: Listed): string[] => {
    const volumes = node.Mounts.filter(({ Type, RW }) => Type === 'volume' && RW)
    const isUnfit =
      lastingMounts(node, project.ownVolumes).some(({ Type, Source }) => Type === 'volume' || !isFile(Source)) ||
      volumes.some(({ Name }) => all.filter(other => other.Name === Name).length > 1) ||
      volumes.some(one =>
        node.Mounts.some(({ Destination, RW }) => RW && Destination.startsWith(`${one.Destination}/`)),
      )
    return isUnfit ? [] : volumes.map(({ Destination }) => Destination).toSorted()
  }
  const [first = [], ...others] = nodes.map(pathsOn)
  return first.length <= mostDirectories && others.every(paths => String(paths) === String(first)) ? first : []
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true
}
