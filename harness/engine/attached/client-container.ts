// The client container: an idle copy of a node, in which client commands find the image's programs. No fault hits it.
import type Docker from 'dockerode'
import type { HostNames } from '../../host/host-names.ts'
import type { ContainerAccess } from '../../target/target.ts'
import { dockerAt, helperOptions } from './docker.ts'
import { networksOf } from './inspect-container.ts'
import { createSidecar, sidecarOf } from './sidecar.ts'

/** The image may have nothing that could idle, so it gets the sidecar's static BusyBox. */
const idle = { from: '/bin/busybox', folder: '/', command: ['/busybox', 'sleep', 'inf'] }

/** Call it while all nodes run, so that it cannot get the address of one. */
export async function addClientContainer(node: ContainerAccess, names: HostNames): Promise<ContainerAccess> {
  const { socket, image, attachment } = node
  const docker = dockerAt(socket)
  const onLan = await docker.listNetworks({ filters: { driver: ['macvlan', 'ipvlan'] } })
  const [main, ...others] = node.networks.filter(({ name }) => !onLan.some(({ Name }) => Name === name))
  if (main !== node.networks[0])
    throw new Error('a client container would take an address of your LAN. Set `clientCommands.inImage: false`')
  const original = await docker.getContainer(node.id).inspect()
  const client = await docker.createContainer(clientOptions(node, original, names))
  await client.putArchive(await sidecarOf(node).getArchive({ path: idle.from }), { path: idle.folder })
  for (const { name } of others) await docker.getNetwork(name).connect({ Container: client.id })
  await client.start()
  const added = { socket, image, attachment, id: client.id, networks: networksOf(await client.inspect()) }
  await createSidecar(added, original)
  await sidecarOf(added).start()
  return added
}

export function clientOptions(
  node: ContainerAccess,
  { Image, Config, HostConfig, Mounts }: Docker.ContainerInspectInfo,
  names: HostNames,
): Docker.ContainerCreateOptions {
  const helper = helperOptions({ image: Image, attachment: node.attachment }, 'client')
  // Compose labels the images that it builds, and would take this container for one of the service.
  const ofCompose = Object.keys(Config.Labels ?? {}).filter(label => label.startsWith('com.docker.compose.'))
  return {
    ...helper,
    Labels: { ...Object.fromEntries(ofCompose.map(label => [label, ''])), ...helper.Labels },
    Entrypoint: idle.command,
    Healthcheck: { Test: ['NONE'] },
    StopSignal: 'SIGKILL',
    Env: Config.Env,
    User: Config.User,
    WorkingDir: Config.WorkingDir,
    HostConfig: {
      NetworkMode: node.networks[0]?.name,
      // The engine's DNS forgets a node that is off, and asks the host's servers, which may take seconds.
      ExtraHosts: [
        ...((HostConfig.ExtraHosts ?? []) as string[]),
        ...Object.entries(names).flatMap(([name, addresses]) => addresses.map(address => `${name}:${address}`)),
      ],
      Tmpfs: { '/tmp': 'exec' },
      Binds: Mounts.filter(mount => mayHoldSettings(mount, node)).map(({ Name, Source, Destination }) =>
        Name ? `${Name}:${Destination}:ro,nocopy` : `${Source}:${Destination}:ro`,
      ),
    },
  }
}

/** A client may need the node's certificates and password files. A data disk must be unmounted at a power loss. */
function mayHoldSettings(
  { Type, Name = '', Destination }: Docker.ContainerInspectInfo['Mounts'][number],
  { disks = [] }: ContainerAccess,
): boolean {
  const isData = /^[\da-f]{64}$/.test(Name) || disks.some(({ volume }) => volume === Name)
  const isOfSystem = /^\/tmp$|^\/(?:dev|proc|sys)(?:\/|$)|\.sock$/.test(Destination)
  return ['bind', 'volume'].includes(Type) && !isData && !isOfSystem
}
