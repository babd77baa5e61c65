// A brief container in the network of a twin's node. It can change that node's firewall while the node is paused.
import { randomBytes } from 'node:crypto'
import { ignoring } from './attached/docker.ts'
import { dockerClient } from './client.ts'
import { labels } from './engine.ts'

/** If Haywire crashes, the helper removes itself after this long. */
const lifetimeSeconds = 120

export interface NetworkHelper extends AsyncDisposable {
  id: string
}

/** The helper has the node's image, and so its programs. */
export async function startNetworkHelper(socket: string, node: string): Promise<NetworkHelper> {
  const docker = dockerClient({ socketPath: socket })
  const { Id, Image, Config } = await docker.getContainer(node).inspect()
  const helper = await docker.createContainer({
    name: `haywire-helper-${randomBytes(4).toString('hex')}`,
    Image,
    Entrypoint: ['sleep', String(lifetimeSeconds)],
    Labels: { ...Config.Labels, [labels.ours]: 'helper' },
    HostConfig: { NetworkMode: `container:${Id}`, CapDrop: ['ALL'], CapAdd: ['NET_ADMIN'], AutoRemove: true },
  })
  const remove = async (): Promise<void> => {
    await helper.remove({ force: true, v: true }).catch(ignoring(404, 409))
  }
  await helper.start().catch(async (error: unknown) => {
    await remove()
    throw error
  })
  return { id: helper.id, [Symbol.asyncDispose]: remove }
}
