// The table of all that Haywire reads from an SSM On-Prem cluster: the consoles, and the pages and the API at the VIP.
import type { KeptBrowser } from '../../access/browser.ts'
import type { Seen } from '../../access/seen.ts'
import type { MayDiffer } from '../../history/history.ts'
import type { ReadingResult, Reader, Reading } from '../reading.ts'
import { dateHeader, readDateHeader } from '../service-clock.ts'
import { SsmAccounts } from './accounts.ts'
import { SsmConsole } from './console.ts'
import { endpointsOf } from './endpoints.ts'
import { eventLogs, readEvents } from './pages/event-log.ts'
import { SsmGui, type Way } from './gui.ts'
import { describeInventory, nothingToCompare, usesLicences } from './licensing/inventory.ts'
import { accountList, accountsIn, contentsOf } from './pages/inventory.ts'
import { firstPage } from './pages/paged.ts'
import { readSecurityPage, security } from './pages/security.ts'
import { readSchedules, readSynchronizations, synchronization } from './pages/synchronization.ts'
import { readSystemHealth } from './pages/system-health.ts'
import type { HaPage } from './pages/high-availability.ts'
import type { SsmTarget } from './target.ts'
import { tiles } from './pages/workspace.ts'
import { usual, words, type SsmWord } from './words.ts'

/** The status sentence of a healthy cluster (SSM-02). */
export const normalSentence = 'The status of the high availability cluster is normal.'
/** The documented System Information: memory, disk and version for the active server, `--` for the standby (SSM-04). */
export const documentedInformation = {
  active: { memory: /^\d[\d.]* ?[GT]i?B$/, disk: /^\d[\d.]* ?[GT]i?B$/, version: /^\d+-\d{6}$/ },
  standby: { memory: '--', disk: '--', version: '--' },
}

interface Kind extends Omit<Reading, 'name' | 'node' | 'read'> {
  /** whether the target has it; by default all do */
  where?(target: SsmTarget): boolean
  read(gui: SsmGui, reader: Reader<SsmTarget>): Promise<ReadingResult>
}

const atVip: Record<string, Kind> = {
  'ha-page': {
    called: 'the High Availability Status window',
    source: words.normal.source,
    sameDuringLoss: /^(vip|servers)$/,
    async read(gui, reader) {
      const { cluster, heartbeat, vip, active, standby } = await haPageIn(gui, reader)
      const servers = [active, standby].map(tile => `${tile.node} ${tile.publicAddress} ${tile.heartbeatAddress}`)
      return {
        told: `${cluster}, ${active.node} is active`,
        facts: { cluster, heartbeat, vip, servers: servers.toSorted().join('\n') },
        working: [active, standby].flatMap(({ node, state }) => (['Active', 'Standby'].includes(state) ? node : [])),
      }
    },
  },
  'ha-sentence': {
    called: "the sentence beside the cluster's state",
    source: words.normal.source,
    async read(gui, reader) {
      const { message } = await haPageIn(gui, reader)
      return {
        told: message,
        facts: { message },
        ...(message === normalSentence ? {} : { differs: `it says ${JSON.stringify(message)}` }),
      }
    },
  },
  'ha-tabs': {
    called: 'the tabs of High Availability Status',
    source: words.eventLogs.source,
    sameDuringLoss: true,
    async read(gui, reader) {
      const { tabs } = await haPageIn(gui, reader)
      return { told: tabs.join(', '), facts: { tabs: tabs.join('\n') }, ...lacking(['host', 'eventLogs'], tabs) }
    },
  },
  'system-information': {
    called: 'System Information of High Availability Status',
    source: words.currentVersion.source,
    sameDuringLoss: true,
    async read(gui, reader) {
      const { systemInformation } = await haPageIn(gui, reader)
      const odd = oddInformation(systemInformation)
      const { version, memory } = systemInformation.active
      return {
        told: `version ${version}`,
        ...(odd === undefined
          ? { version, facts: { version, memory } }
          : { differs: `${odd} is not shown as documented` }),
      }
    },
  },
  'event-log': {
    called: 'the Event Logs of High Availability Status',
    source: words.eventLogs.source,
    async read(gui, { signal }) {
      const events = await gui.read(eventLogs, readEvents, signal).catch((error: unknown) => {
        signal.throwIfAborted()
        throw new Error('there is no line with a time', { cause: error })
      })
      return { told: `${events.length} events` }
    },
  },
  'workspace-tiles': {
    called: 'the tiles of the admin workspace',
    source: words.product.source,
    sameDuringLoss: true,
    async read(gui, { signal }) {
      const { title, tiles: shown } = await gui.workspace(signal)
      return {
        told: shown.join(', '),
        ...lacking(['product', ...tiles], [title, ...shown]),
        facts: { title, tiles: shown.join('\n') },
      }
    },
  },
  'system-health': {
    called: 'the System Health panel',
    source: words.normal.source,
    sameDuringLoss: /^version$/,
    async read(gui, { signal }) {
      const { verdict, server, version } = await readOnceShown(gui, [], 'Connected Users', readSystemHealth, signal)
      return { told: `${server}: ${verdict}`, facts: { verdict, version }, working: [server] }
    },
  },
  'security-page': {
    called: 'the Security window',
    secondLogin: true,
    source: words.smartLicensing.source,
    sameDuringLoss: true,
    async read(gui, { signal }) {
      const { hostCommonName, certificateCommonName } = await readOnceShown(
        gui,
        security,
        'Host Common Name',
        readSecurityPage,
        signal,
      )
      return { told: hostCommonName || 'no Host Common Name', facts: { hostCommonName, certificateCommonName } }
    },
  },
  'network-page': {
    called: 'the Network window',
    source: words.networkInterface.source,
    sameDuringLoss: true,
    async read(gui, { signal }) {
      const { interface: name, state, link, tabs } = await gui.network(signal)
      return {
        told: `${name} ${state}`,
        ...lacking(['general', 'networkInterface', 'proxy'], tabs),
        facts: { [name]: state, link, tabs: tabs.join('\n') },
      }
    },
  },
  'accounts-page': listIn('accounts', 'account'),
  'synchronization-page': listIn('synchronization'),
  'schedules-page': {
    called: 'the schedules in the Synchronization window',
    secondLogin: true,
    source: words.synchronization.source,
    sameDuringLoss: true,
    read: (gui, { signal }) =>
      gui.on(
        synchronization,
        async reader => {
          const page = await reader.until('the accounts', seen => readSynchronizations(seen) && seen, signal)
          if (!page.shows('Schedules')) return { told: '', differs: 'it has no tab Schedules' }
          await reader.press('Schedules', signal)
          const rows = await reader.until('the schedules', readSchedules, signal)
          return rowsResult(rows.map(({ name, frequency }) => `${name} ${frequency}`))
        },
        signal,
      ),
  },
  'inventory-page': {
    called: 'the product instances and purchased licences in Smart Licensing',
    secondLogin: true,
    source: words.smartLicensing.source,
    sameDuringLoss: true,
    // All pages of all accounts could take minutes. Usage is left out: products report it at any time.
    async read(gui, { target, signal }) {
      const account = target.licensing?.account ?? target.api?.account ?? 'Default'
      const names = (await accountList(gui, signal)).map(({ name }) => name)
      if (!names.includes(account)) throw new Error(`there is no account ${account}; name one in \`licensing.account\``)
      const { instances, licences } = await contentsOf(gui, account, names, signal, firstPage)
      return rowsResult([
        ...instances.map(({ name, productType }) => `${name} ${productType}`).sort(),
        ...licences.flatMap(({ license, purchased }) => (purchased > 0 ? `${license} ${purchased}` : [])),
      ])
    },
  },
  'virtual-accounts': {
    called: 'the virtual accounts in the REST API',
    source: 'the public program anechai/ciscoSL_On-Prem_account',
    where: ({ workload }) => workload !== undefined,
    async read(_gui, { target, signal }) {
      const names = await new SsmAccounts(target).listed('', signal)
      return rowsResult(names.filter(name => !name.startsWith(`${target.workload?.prefix}-`)))
    },
  },
  'date-header': { ...dateHeader, read: (_gui, { target }) => readDateHeader(endpointsOf(target)) },
  'licences-in-use': {
    called: 'the licence usage in Smart Licensing',
    source: words.smartLicensing.source,
    factless: true,
    async read(gui, { signal, target: { licensing, surroundings } }) {
      if (surroundings) return { told: 'scenarios register the simulated products' }
      for await (const account of accountsIn(gui, licensing?.account, signal))
        if (usesLicences(account)) return { told: describeInventory([account]) }
      return { told: '', differs: nothingToCompare }
    },
  },
  'local-account': {
    called: 'the account of `licensing.account`',
    source: 'the target file',
    factless: true,
    where: ({ licensing }) => licensing !== undefined,
    async read(gui, { signal, target: { licensing } }) {
      const inventory = await Array.fromAsync(accountsIn(gui, licensing?.account, signal))
      const status = inventory[0]?.status ?? 'not listed in Accounts'
      return {
        told: describeInventory(inventory),
        ...(gui.words.active.includes(status) ? {} : { differs: `${licensing?.account} is ${status}` }),
      }
    },
  },
}

const console: Omit<Reading, 'read'> = {
  name: 'ha-status',
  called: 'the console (`ha_status`)',
  source: 'Cisco document 217212, SSM On-Prem 8.x High Availability Cluster, High Availability, step 3',
  sameDuringLoss: /^(cluster|corosync|pacemaker|pcsd)$/,
}

export function readings(target: SsmTarget): Reading<SsmTarget>[] {
  return [
    ...target.nodes.map(({ name: node }) => ({
      ...console,
      node,
      async read({ access, signal }: Reader<SsmTarget>) {
        const { cluster, pcsd, daemons, replication } = (await new SsmConsole(access).haStatus(node, signal)).status
        return {
          told: replication?.role ?? cluster,
          facts: { cluster, ...pcsd, ...daemons },
          working: Object.keys(pcsd).filter(server => pcsd[server] === 'Online'),
        }
      },
    })),
    ...Object.entries(atVip).flatMap(([name, { where = () => true, read, ...kind }]) =>
      where(target) ? { name, ...kind, read: (reader: Reader<SsmTarget>) => read(guiIn(reader, kind), reader) } : [],
    ),
  ]
}

/** The facts that may change because they depend on the time or on which server is active. */
export const mayDiffer: MayDiffer[] = [
  { fact: '^system-information: memory', why: 'it is the memory of the current active server' },
  {
    fact: '^(accounts|synchronization)-page: ',
    part: String.raw`^(?:CPU|RAM|DISK|Uptime|Server Name)\b.*$|^\S+ \d+:\d\d:\d\d$`,
    why: 'the System Health panel beside the list shows live values of the active server',
  },
]

/** What a scenario may change if it works with licensing. It asserts these pages itself. */
export const changedByLicensing: MayDiffer = {
  fact: '^(security|inventory)-page: ',
  why: 'the scenario sets the Host Common Name, synchronizes accounts or registers products',
}

/** Generous page timeouts: these readings check content, not speed. */
const timeoutFactor = 5
/** The readings share their sessions, which last as long as the browser. */
const opened = new WeakMap<KeptBrowser, Map<string, SsmGui>>()

function guiIn({ browser, target }: Reader<SsmTarget>, { secondLogin }: Pick<Kind, 'secondLogin'>): SsmGui {
  const all = opened.get(browser) ?? new Map<string, SsmGui>()
  opened.set(browser, all)
  // A target with different wording needs its own reader.
  const key = JSON.stringify([secondLogin, target.words ?? {}])
  const gui = all.get(key) ?? new SsmGui(target, browser, timeoutFactor)
  all.set(key, gui)
  return gui
}

const haPages = new WeakMap<object, Promise<HaPage>>()

/** Four entries show parts of this window, which is loaded once for all of them. */
function haPageIn(gui: SsmGui, { round = {}, signal }: Reader<SsmTarget>): Promise<HaPage> {
  const page = haPages.get(round) ?? gui.haPage(signal)
  haPages.set(round, page)
  return page
}

/** Waits only for the label, so that a release with another layout costs no timeout. */
async function readOnceShown<T>(
  gui: SsmGui,
  way: Way,
  label: string,
  read: (seen: Seen) => T | undefined,
  signal: AbortSignal,
): Promise<T> {
  const isShown = (seen: Seen): boolean => seen.phrases.some(({ text, name }) => `${name} ${text}`.includes(label))
  const found = read(await gui.read(way, seen => (isShown(seen) ? seen : undefined), signal))
  if (found === undefined) throw new Error(`it shows ${label}, but in a layout that Haywire does not know`)
  return found
}

function rowsResult(rows: string[]): ReadingResult {
  return { told: `${rows.length} rows`, facts: { rows: rows.join('\n') } }
}

function lacking(expected: SsmWord[], shown: string[]): Pick<ReadingResult, 'differs'> {
  const missing = expected.map(key => usual[key][0]).filter(word => !shown.includes(word))
  return missing.length === 0 ? {} : { differs: `it has no ${missing.join(', no ')}` }
}

function oddInformation({ active, standby }: HaPage['systemInformation']): string | undefined {
  const keys = ['memory', 'disk', 'version'] as const
  if (keys.some(key => standby[key] !== documentedInformation.standby[key])) return 'the standby'
  return keys.find(key => !documentedInformation.active[key].test(active[key]))
}

/** A reading of a window that has a table with any columns. */
function listIn(window: 'accounts' | 'synchronization', head?: SsmWord): Kind {
  return {
    called: `the ${usual[window][0]} window`,
    source: words[window].source,
    sameDuringLoss: true,
    async read(gui, { signal }) {
      const rows = await gui.read([words[window].is], seen => rowsOn(seen, head && usual[head][0]), signal)
      return rowsResult(rows)
    },
  }
}

/** One line per table row; undefined until there is a table with this heading. */
function rowsOn({ phrases }: Seen, head: string | undefined): string[] | undefined {
  const cells = phrases.filter(({ role }) => ['cell', 'gridcell', 'columnheader', 'rowheader'].includes(role))
  if (cells.length === 0 || (head !== undefined && !cells.some(({ text }) => text === head))) return undefined
  const rows = Map.groupBy(cells, ({ path }) => path.slice(0, -1).join('.'))
  return [...rows.values()].map(row =>
    row
      .map(({ text }) => text)
      .join(' ')
      .trim(),
  )
}
