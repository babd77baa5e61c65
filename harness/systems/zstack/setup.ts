// The questions that `haywire target new` asks about a ZStack cluster, and what it discovers by itself.
import { shownAt } from '../../access/browser/tab.ts'
import type { Introduction, Setup } from '../contract/setup.ts'
import { ZstackGui } from './access/gui.ts'
import { addressesIn, runningCopies, serviceRows } from './facts/rows.ts'
import { Sections } from './facts/sections.ts'
import { pairAdvice } from './pair-advice.ts'
import { consoleLimitMs, printedStatus } from './access/printed-status.ts'
import type { Target } from '../../target/target.ts'
import { ifReadable, Unreadable } from '../../unreadable.ts'
import { askConsole } from './access/console.ts'
import { isStatusReplaced } from './facts/status.ts'
import { sayHosts } from './readings/results.ts'
import type { ZstackTarget } from './target.ts'

export const setup: Setup<ZstackTarget> = {
  // As in the vendor's tests.
  usualOutage: '10min',
  user: 'root',
  entries: [undefined],
  networks: ['management'],
  pairAdvice,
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
    const { stdout: all } = await access.console(node).run('hostname -I', { signal, timeoutMs: consoleLimitMs })
    const { management = '' } = access.target.nodes.find(({ name }) => name === node)?.addresses ?? {}
    const status = isStatusReplaced(access.target) ? '' : await printedStatus(access, node, signal)
    const found = ifReadable(() => introduction(status, { management, all: all.trim().split(/\s+/) }, access.target))
    if (found) return found
    // The health check reports the facts that are unreadable.
    const word = await askConsole(access, node, signal)
    const runsOn = ifReadable(() => word.runsOn)
    return { role: runsOn ? roleOf(runsOn.includes(node)) : 'zsha status answers', others: [] }
  },
  async page(target, browser, signal) {
    // The table of readings reports what is unreadable, and tries the target file's own sources.
    const gui = new ZstackGui({ ...target, readings: {}, unwatched: {} }, browser)
    try {
      const hosts = await shownAt(target.managementVm.ui, gui.hosts(signal))
      return sayHosts(hosts)
    } catch (error) {
      if (error instanceof Unreadable) return 'the web UI loads'
      throw error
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
  { words }: Pick<Target, 'words'> = {},
): Introduction {
  const target = { nodes: [], words }
  const sections = new Sections(status, target)
  const services = serviceRows(sections, target)
  const [managementAddress] = addressesIn(sections.optional('managementAddress')?.join('\n') ?? '')
  const own = services.find(({ address }) => address === management || all.includes(address))
  const network = own === undefined || own.address === management ? 'management' : 'storage'
  return {
    role: roleOf(runningCopies(sections, target).includes(own?.address ?? '')),
    ...(own ? { name: own.name } : {}),
    others: services
      .filter(service => service !== own)
      .map(({ name, address }) => ({ name, addresses: { [network]: address } })),
    ...(managementAddress === undefined ? {} : { own: { 'managementVm.address': managementAddress } }),
  }
}

function roleOf(runsVm: boolean): string {
  return runsVm ? 'runs the management VM' : 'does not run the management VM'
}
