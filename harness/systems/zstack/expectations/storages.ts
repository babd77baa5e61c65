// Assertions about the platform's storages.
import { quote } from '../../../access.ts'
import { message } from '../../../message.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { ClusterConfiguration } from '../access/cluster-configuration.ts'
import type { Zstack } from './expectations.ts'
import { statusesIn, wordIn } from '../access/hosts.ts'
import { storagesPageRead } from '../readings/pages.ts'
import { storagesIn } from '../access/web-work.ts'

/** Expects the web UI to show the image server and the primary storage as connected. */
export async function expectStorages({ gui, story, timeouts }: Zstack, { rows }: { rows: string[] }): Promise<void> {
  await story.expect(
    message('step.image-server-and-primary-storage', 'image server and primary storage in the web UI'),
    {
      check: 'gui-as-documented',
      needs: [storagesPageRead],
      rows,
      expected: 'both are connected',
      within: timeouts.shown,
      every: '1s',
      look: async signal => {
        const found = await storagesIn(gui, signal)
        const statuses = found.map(({ ready }) => wordIn(statusesIn(gui.wording), ready))
        const unknown = found[statuses.indexOf(undefined)]
        const satisfied = found.length > 1 && statuses.every(status => status === undefined || status === 'Connected')
        if (satisfied && unknown)
          throw new Unreadable(`the storage ${unknown.url} is shown as "${unknown.ready}". Set \`labels.connected\``)
        return {
          value: found,
          satisfied,
          observed: found.map(({ url, ready }) => `${url} ${ready}`).join(', '),
        }
      },
    },
  )
}

/** Expects the image server and the primary storage on the same file server as the management VM's image. */
export async function expectStoragesShared(
  { cluster, gui, story, timeouts }: Zstack,
  { ImageFolder }: ClusterConfiguration,
  { rows }: { rows: string[] },
): Promise<void> {
  await story.expect(
    message(
      'step.urls-of-image-server-and-primary',
      'the URLs of the image server and the primary storage in the web UI',
    ),
    {
      check: 'gui-as-documented',
      needs: [storagesPageRead, 'manual-setup'],
      rows,
      expected: 'both are on the shared file system',
      within: timeouts.shown,
      every: '1s',
      async look(signal) {
        const { stdout } = await cluster.access
          .console(cluster.nodes[0]?.name ?? '')
          .run(`findmnt -n -o SOURCE --target ${quote(String(ImageFolder))}`, { signal, timeoutMs: 20_000 })
        const server = /^(\S+):\//.exec(stdout)?.[1]
        const found = (await storagesIn(gui, signal)).map(({ url }) => url)
        return {
          value: found,
          satisfied: server !== undefined && found.length > 1 && found.every(url => url.startsWith(`${server}:/`)),
          observed: `${found.join(', ')}; the image is on ${stdout.trim()}`,
        }
      },
    },
  )
}
