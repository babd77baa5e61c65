// Makes disks for the data of a compose project whose containers exist, but have not started.
import { containersOf, dataVolumesIn, ownProject, serviceOf } from '../../../harness/engine/attached/compose.ts'
import { makeDisks, type DiskHostAccess } from '../../../harness/engine/attached/disks.ts'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { dataNodesOf, type ContainerDisk, type Target } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { choosesDirectories } from '../presets/data-directories.ts'

export interface ProjectDisks {
  byService: Map<string, ContainerDisk[]>
  /** the keys to add to a target that names no directories */
  found?: Pick<Target, 'dataDirectories' | 'inheritsDataDirectories'>
}

/** Removes the containers that get disks, so that Compose creates them anew. A host without loop devices gets none. */
export async function disksFor(
  target: Target,
  shared: DiskHostAccess,
  say: (text: string) => void,
): Promise<ProjectDisks | undefined> {
  const [docker, project] = [dockerAt(shared.socket), ownProject(shared.attachment)]
  const withData = dataNodesOf(target.nodes)
  const services = withData.flatMap(({ container = {} }) => ('service' in container ? [String(container.service)] : []))
  const found = choosesDirectories(target) ? await dataVolumesIn(docker, project, services) : []
  const { dataDirectories = found } = target
  if (dataDirectories.length === 0) return undefined
  try {
    if (withData.some(({ container = {} }) => 'replica' in container))
      throw new Error('the replicas of a service would share it')
    const byService = await makeDisks(services, dataDirectories, shared)
    for (const container of await containersOf(docker, project))
      if (byService.has(serviceOf(container))) await docker.getContainer(container.Id).remove({ v: true })
    return { byService, ...(found.length > 0 && { found: { dataDirectories, inheritsDataDirectories: true } }) }
  } catch (error) {
    say(`no disk could be made: ${messageOf(error)}`)
    return undefined
  }
}
