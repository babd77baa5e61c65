// The questions and discovery steps that create a target file for SSM On-Prem.
import { shownAt } from '../../access/tab.ts'
import type { Setup } from '../setup.ts'
import { SsmConsole } from './console.ts'
import { SsmGui } from './gui.ts'
import type { SsmTarget } from './target.ts'

const roles = { master: 'active', slave: 'standby', down: 'without a database' }

export const setup: Setup<SsmTarget> = {
  user: 'admin',
  entries: [undefined, 'onprem-console'],
  networks: ['public', 'heartbeat'],
  asks: [
    { key: 'vip', asks: 'VIP, the address that clients use' },
    { key: 'gui.url', asks: 'URL of the web GUI', usual: answered => `https://${answered('vip')}:8443` },
    { key: 'gui.username', asks: 'User of the web GUI', usual: () => 'admin' },
    { key: 'gui.password', asks: 'Password of the web GUI', secret: true },
  ],
  certificates: { key: 'gui.ca', urls: ({ gui }) => [gui.url] },
  async introduce(access, node, signal) {
    const { cluster, pcsd, replication } = (await new SsmConsole(access).haStatus(node, signal)).status
    const peer = replication?.peer
    const name = peer && Object.keys(pcsd).find(name => name !== peer.name)
    const [standby] = replication?.toStandby ?? []
    return {
      role: cluster === 'running' && replication ? roles[replication.role] : `in a cluster that is ${cluster}`,
      ...(name ? { name } : {}),
      others: peer
        ? [
            {
              name: peer.name,
              addresses: { public: peer.address, ...(standby ? { heartbeat: standby.clientAddr } : {}) },
            },
          ]
        : [],
    }
  },
  async page(target, browser, signal) {
    const gui = new SsmGui(target, browser)
    try {
      const { cluster, active } = await shownAt(target.gui.url, gui.haPage(signal))
      return `${cluster}, ${active.node} is active`
    } finally {
      await gui.close()
    }
  },
}
