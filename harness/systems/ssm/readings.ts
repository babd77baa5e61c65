// The table of all that Haywire reads from an SSM On-Prem cluster: the consoles, and the pages and the API at the VIP.
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { Seen } from '../../access/browser/page-query.ts'
import type { MayDiffer } from '../../history/history.ts'
import type { ReadingResult, Reader, Reading } from '../contract/reading.ts'
import { dateHeader, readDateHeader } from '../shared/service-clock.ts'
import { SsmAccounts } from './workload/accounts.ts'
import { SsmConsole } from './access/console.ts'
import { endpointsOf } from './endpoints.ts'
import { eventLogs, readEvents } from './access/pages/event-log.ts'
import { SsmGui, type Way } from './access/gui.ts'
import { describeInventory, nothingToCompare, usesLicences, type Contents } from './expectations/licensing/inventory.ts'
import { licenceRows, usageResult } from './expectations/licensing/usage.ts'
import { accountList, accountsIn, contentsOf } from './access/pages/inventory.ts'
import { firstPage } from './access/pages/paged.ts'
import { readSecurityPage, security } from './access/pages/security.ts'
import { readSchedules, readSynchronizations, synchronization } from './access/pages/synchronization.ts'
import { readSystemHealth } from './access/pages/system-health.ts'
import type { HaPage } from './access/pages/high-availability.ts'
import { SsmRest, type RestLicence } from './access/rest.ts'
import type { SsmTarget } from './target.ts'
import { tiles } from './access/pages/workspace.ts'
import { usual, words, type SsmWord } from './labels.ts'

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

const centreon = 'the public program centreon/centreon-plugins, src/apps/cisco/ssms/restapi'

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
  // This precedes `inventory-page`, so that their shared page is loaded between the two requests.
  'licence-counts': {
    called: 'the licence counts in Smart Licensing and in the REST API',
    secondLogin: true,
    source: centreon,
    where: usesApi,
    async read(gui, reader) {
      const before = await restLicences(gui, reader)
      const { licences } = await inventoryIn(gui, reader)
      return usageResult(before, licences, await restLicences(gui, reader))
    },
  },
  'inventory-page': {
    called: 'the product instances and licences in Smart Licensing',
    secondLogin: true,
    source: words.smartLicensing.source,
    sameDuringLoss: true,
    async read(gui, reader) {
      const { instances, licences } = await inventoryIn(gui, reader)
      return rowsResult([
        ...instances.map(({ name, productType }) => `${name} ${productType}`).sort(),
        ...licenceRows(licences),
      ])
    },
  },
  'licences-by-rest': {
    called: 'the licences in the REST API',
    source: centreon,
    sameDuringLoss: true,
    where: usesApi,
    async read(gui, reader) {
      const licences = await restLicences(gui, reader)
      return rowsResult(licenceRows(licences.map(row => ({ ...row, purchased: row.quantity }))).sort())
    },
  },
  'alerts-by-rest': {
    called: 'the alerts in the REST API',
    source: centreon,
    where: usesApi,
    // No facts: alerts come and go with usage and with the date.
    async read(gui, reader) {
      const alerts = await restIn(gui, reader).alerts('user', accountOf(reader.target), reader.signal)
      return { told: `${alerts.length} alerts` }
    },
  },
  'virtual-accounts': {
    called: 'the virtual accounts in the REST API',
    source: 'the public program anechai/ciscoSL_On-Prem_account',
    where: usesApi,
    async read(gui, reader) {
      const { target, signal } = reader
      const names = await new SsmAccounts(target, restIn(gui, reader)).listed('', signal)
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
  fact: '^(security-page|inventory-page|licences-by-rest): ',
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

type Shared<T> = (gui: SsmGui, reader: Reader<SsmTarget>) => T

/** Entries that are read together share one page load or login. */
function oncePerRound<T>(make: Shared<T>): Shared<T> {
  const made = new WeakMap<object, T>()
  return (gui, reader) => {
    const { round = {} } = reader
    const value = made.get(round) ?? make(gui, reader)
    made.set(round, value)
    return value
  }
}

const haPageIn: Shared<Promise<HaPage>> = oncePerRound((gui, { signal }) => gui.haPage(signal))
const restIn: Shared<SsmRest> = oncePerRound((_gui, { target }) => new SsmRest(target))

/** The first page of one account: all pages of all accounts could take minutes. */
const inventoryIn: Shared<Promise<Contents>> = oncePerRound(async (gui, { target, signal }) => {
  const account = accountOf(target)
  const names = (await accountList(gui, signal)).map(({ name }) => name)
  if (!names.includes(account)) throw new Error(`there is no account ${account}; name one in \`licensing.account\``)
  return contentsOf(gui, account, names, signal, firstPage)
})

function restLicences(gui: SsmGui, reader: Reader<SsmTarget>): Promise<RestLicence[]> {
  return restIn(gui, reader).licences('user', accountOf(reader.target), reader.signal)
}

function accountOf({ licensing, api }: SsmTarget): string {
  return licensing?.account ?? api?.account ?? 'Default'
}

/** Without a workload the user may have no API access, and refused logins could lock the account. */
function usesApi({ workload }: SsmTarget): boolean {
  return workload !== undefined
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
