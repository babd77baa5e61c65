// The sidecar: a container with Haywire's tools that shares a node's network and processes. It dies with the node, and
// joins the node's new namespaces when it is started again. Its own files last until it is removed.
import { join } from 'node:path'
import type Docker from 'dockerode'
import { quote } from '../../access.ts'
import type { ContainerAccess } from '../../target/target.ts'
import { dockerAt, helperOptions } from './docker.ts'

export const sidecarImageFolder = join(import.meta.dirname, 'sidecar')

const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'
/** These variables describe the image's own files, and would break the sidecar's tools. */
export const ofImage =
  /^(?:PATH|HOME|TMPDIR|ENV|BASH_ENV|LD_\w+|PYTHON\w*|\w+_CA_BUNDLE|SSL_CERT_\w+|(?:https?|all)_proxy)$/i

/** The name is unique for each container, so that two runs cannot attach to the same one. */
export function sidecarName({ id }: Pick<ContainerAccess, 'id'>): string {
  return `haywire-sidecar-${id.slice(0, 12)}`
}

export function sidecarOf(node: ContainerAccess): Docker.Container {
  return dockerAt(node.socket).getContainer(sidecarName(node))
}

/**
 * Rejects with status 409 if the node has one already. The first command starts it. `original` is the container that
 * this one is an idle copy of.
 */
export async function createSidecar(node: ContainerAccess, original?: Docker.ContainerInspectInfo): Promise<void> {
  const docker = dockerAt(node.socket)
  const { Config, AppArmorProfile } = await docker.getContainer(node.id).inspect()
  const variables = (Config.Env ?? []).map(entry => entry.split(/=(.*)/s, 2) as [string, string?])
  const environment = Object.fromEntries(variables.filter(([name]) => ofImage.test(name) && name !== 'LD_PRELOAD'))
  const image = { user: Config.User, directory: Config.WorkingDir, environment: { PATH: usualPath, ...environment } }
  const { Entrypoint, Cmd } = original?.Config ?? Config
  const [main] = node.networks
  const [kind = '', ...words] = Config.Healthcheck?.Test ?? []
  const healthCheck = { CMD: words, 'CMD-SHELL': ['sh', '-c', ...words] }[kind]
  await docker.createContainer({
    ...helperOptions(node, 'sidecar'),
    name: sidecarName(node),
    Env: [
      ...variables.flatMap(([name, value = '']) => (ofImage.test(name) ? [] : `${name}=${value}`)),
      `HAYWIRE_IMAGE=${JSON.stringify(image)}`,
      // A target file refers to it instead of copying it, because it may contain a password.
      ...(healthCheck ? [`HAYWIRE_HEALTH_CHECK=in-container ${healthCheck.map(quote).join(' ')}`] : []),
      // A server may overwrite its own command line in /proc.
      `HAYWIRE_CONTAINER_COMMAND=${[Entrypoint ?? [], Cmd ?? []].flat().join('\n')}`,
      'HAYWIRE_CGROUPS=/proc/1/root/sys/fs/cgroup',
      // In the format of SSH_CONNECTION. Port 0 says that there is no session for a partition to spare.
      `HAYWIRE_CONNECTION=${main?.gateway} 0 ${main?.address} 0`,
    ],
    HostConfig: {
      NetworkMode: `container:${node.id}`,
      PidMode: `container:${node.id}`,
      CapAdd: ['NET_ADMIN', 'SYS_PTRACE'],
      // The default profile reaches only processes that have the same one.
      SecurityOpt: AppArmorProfile && AppArmorProfile !== 'docker-default' ? ['apparmor=unconfined'] : [],
      Binds: (node.disks ?? []).map(({ volume, directory }) => `${volume}:${directory}:nocopy,z`),
      Tmpfs: { '/run': 'exec' },
    },
  })
}
