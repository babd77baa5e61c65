// Makes nodes of a user's containers: finds each one, and adds its sidecar. Removes those again.
import type Docker from 'dockerode'
import type { ComposeService, ContainerAccess, ContainerDisk, TargetNode } from '../../target/target.ts'
import { exitOf } from '../output.ts'
import { holdAddresses, refuseLanAddresses, untilAddressesHeld } from './addresses.ts'
import { composeLabels, serviceOf } from './compose.ts'
import { requireNoVolumeInside } from './disks.ts'
import { attachmentLabel, dockerAt, ignoring } from './docker.ts'
import { addressesOf, networksOf, sharedNetwork, whyNoNode } from './inspect-container.ts'
import { createSidecar, sidecarName } from './sidecar.ts'

/** `services` are the containers of the compose project, if there is one. Rejects if a container cannot be a node. */
export async function attachNodes(
  nodes: TargetNode[],
  services: Docker.ContainerInfo[],
  shared: Omit<ContainerAccess, 'id' | 'networks' | 'disks'>,
  disksByService?: Map<string, ContainerDisk[]>,
): Promise<(TargetNode & { container: ContainerAccess })[]> {
  const found: [TargetNode, Docker.ContainerInspectInfo][] = []
  const running = await usersContainers(dockerAt(shared.socket))
  for (const node of nodes) {
    const container = await containerOf(node, services, dockerAt(shared.socket))
    const other = found.find(([, { Id }]) => Id === container.Id)?.[0]
    const exit = await exitOf(dockerAt(shared.socket).getContainer(container.Id))
    const why = other ? `is also that of ${other.name}` : (exit ?? whyNoNode(container, running))
    if (why !== undefined) throw new Error(`the container ${container.Name.slice(1)} of the node ${node.name} ${why}`)
    found.push([node, container])
  }
  const main = sharedNetwork(found.map(([, container]) => networksOf(container)))
  const all = await dockerAt(shared.socket).listNetworks()
  const attached = found.map(([node, container]) => {
    const networks = networksOf(container, all).toSorted((a, b) => Number(b.name === main) - Number(a.name === main))
    const addresses = addressesOf(networks, container.Config.Labels)
    const disks = disksByService?.get(container.Config.Labels[composeLabels.service] ?? '')
    if (disks) requireNoVolumeInside(disks, container)
    return { ...node, addresses, container: { ...shared, id: container.Id, networks, ...(disks && { disks }) } }
  })
  for (const { container } of attached) await refuseLanAddresses(container)
  for (const { container } of attached) await addSidecar(container)
  for (const { container } of attached) await holdAddresses(container)
  return attached
}

/** Removes the sidecars and other helpers that have this attachment's label. */
export async function detachNodes({
  socket,
  attachment,
}: Pick<ContainerAccess, 'socket' | 'attachment'>): Promise<void> {
  const docker = dockerAt(socket)
  await untilAddressesHeld()
  const added = await docker.listContainers({ all: true, filters: { label: [`${attachmentLabel}=${attachment}`] } })
  await Promise.all(
    added.map(async ({ Id }) => {
      const container = docker.getContainer(Id)
      // A sidecar that is stopped ends its processes in order, so that the node does not inherit them.
      await container.stop().catch(ignoring(304, 404))
      await container.remove({ force: true, v: true }).catch(ignoring(404, 409))
    }),
  )
}

/** Why a node does not mean exactly one container. `services` names the service of each container in the project. */
export function whyNoContainer({ service, replica }: ComposeService, services: string[]): string | undefined {
  const count = services.filter(name => name === service).length
  if (count === 0)
    return `the compose project has no service ${service}; it has: ${[...new Set(services)].sort().join(', ')}`
  if (replica === undefined && count > 1)
    return `the service ${service} has ${count} containers. List each as a node: { service: ${service}, replica: 1 }`
  return (replica ?? 1) > count ? `the service ${service} has no replica ${replica}; it has ${count}` : undefined
}

/** The running containers that Haywire has not added. */
export async function usersContainers(docker: Docker): Promise<Docker.ContainerInspectInfo[]> {
  const listed = (await docker.listContainers()).filter(({ Labels }) => !(attachmentLabel in Object(Labels)))
  const inspected = await Promise.all(listed.map(({ Id }) => docker.getContainer(Id).inspect().catch(ignoring(404))))
  return inspected.filter(container => container !== undefined)
}

async function containerOf(
  { container }: TargetNode,
  services: Docker.ContainerInfo[],
  docker: Docker,
): Promise<Docker.ContainerInspectInfo> {
  if (container && 'service' in container) {
    const numberOf = ({ Labels }: Docker.ContainerInfo): number => Number(Labels[composeLabels.number])
    const own = services.filter(each => serviceOf(each) === container.service).sort((a, b) => numberOf(a) - numberOf(b))
    const why = whyNoContainer(container, services.map(serviceOf))
    if (why !== undefined) throw new Error(why)
    return docker.getContainer(own[(container.replica ?? 1) - 1]?.Id ?? '').inspect()
  }
  const name = container && 'name' in container ? container.name : ''
  const found = await docker.getContainer(name).inspect().catch(ignoring(404))
  // The engine also accepts any start of an id, so `db` could mean an unrelated container.
  if (found && (found.Name === `/${name}` || (name.length >= 12 && found.Id.startsWith(name)))) return found
  throw new Error(`there is no container named ${name}; \`docker ps\` lists them`)
}

async function addSidecar(container: ContainerAccess): Promise<void> {
  await createSidecar(container).catch((error: unknown) => {
    ignoring(409)(error)
    throw new Error(
      `another Haywire is attached to the container ${container.id.slice(0, 12)}, as ${sidecarName(container)} ` +
        'shows. Wait for it, or run `haywire heal` if it has died',
    )
  })
}
