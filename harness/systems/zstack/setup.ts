// The questions that `haywire target new` asks about a ZStack cluster, and what it discovers by itself.
import { shownAt } from '../../access/browser/tab.ts'
import type { Introduction, Setup } from '../contract/setup.ts'
import { ZstackGui } from './access/gui.ts'
import { addressesIn, runningCopies, serviceRows } from './facts/rows.ts'
import { Sections } from './facts/sections.ts'
import { consoleLimitMs, printedStatus } from './access/printed-status.ts'
import type { ZstackTarget } from './target.ts'

export const setup: Setup<ZstackTarget> = {
  user: 'root',
  entries: [undefined],
  networks: ['management'],
  asks: [
    { key: 'managementVm.address', asks: 'Address of the management VM' },
    {
      key: 'managementVm.ui',
      asks: 'URL of its web UI',
      usual: answered => `http://${answered('managementVm.address')}:5000`,
    },
    {
      key: 'managementVm.api',
      asks: 'URL of its API, without a path',
      usual: answered => `http://${answered('managementVm.address')}:8080`,
    },
    { key: 'managementVm.username', asks: 'Platform user name', usual: () => 'admin' },
    { key: 'managementVm.password', asks: 'Platform password', secret: true },
  ],
  async introduce(access, node, signal) {
    const status = await printedStatus(access, node, signal)
    const { stdout: all } = await access.console(node).run('hostname -I', { signal, timeoutMs: consoleLimitMs })
    const { management = '' } = access.target.nodes.find(({ name }) => name === node)?.addresses ?? {}
    return introduction(status, { management, all: all.trim().split(/\s+/) })
  },
  async page(target, browser, signal) {
    const gui = new ZstackGui(target, browser)
    try {
      const hosts = await shownAt(target.managementVm.ui, gui.hosts(signal))
      return hosts.map(({ node, state, status }) => `${node} ${state}, ${status}`).join('; ')
    } finally {
      await gui.close()
    }
  },
}

/**
 * Describes the cluster from one node's `zsha status`. zsha knows each node by a single address. If that is not the
 * management address, it is assumed to be on the storage network.
 */
export function introduction(
  status: string,
  { management, all }: { management: string; /** All of this node's addresses. */ all: readonly string[] },
): Introduction {
  const target = { nodes: [], words: {} }
  const sections = new Sections(status, target)
  const services = serviceRows(sections, target)
  const [managementAddress] = addressesIn(sections.optional('managementAddress')?.join('\n') ?? '')
  const own = services.find(({ address }) => address === management || all.includes(address))
  const network = own === undefined || own.address === management ? 'management' : 'storage'
  return {
    role: runningCopies(sections, target).includes(own?.address ?? '')
      ? 'runs the management VM'
      : 'does not run the management VM',
    ...(own ? { name: own.name } : {}),
    others: services
      .filter(service => service !== own)
      .map(({ name, address }) => ({ name, addresses: { [network]: address } })),
    ...(managementAddress === undefined ? {} : { own: { 'managementVm.address': managementAddress } }),
  }
}
