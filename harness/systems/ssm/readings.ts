// Everything that scenarios read from an SSM On-Prem cluster, as it appears when healthy: the consoles, and the pages
// at the VIP.
import type { KeptBrowser } from '../../access/browser.ts'
import type { Seen } from '../../access/seen.ts'
import type { MayDiffer } from '../../history/history.ts'
import type { ReadingResult, Reader, Reading } from '../reading.ts'
import { SsmConsole } from './console.ts'
import { eventLogs, readEvents } from './pages/event-log.ts'
import { SsmGui } from './gui.ts'
import { describeInventory, nothingToCompare, usesLicences } from './licensing/inventory.ts'
import { accountsIn } from './pages/inventory.ts'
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

interface Kind {
  called: string
  source: string
  factless?: true
  sameDuringLoss?: true
  read(gui: SsmGui, signal: AbortSignal, target: SsmTarget): Promise<ReadingResult>
}

const pages = {
  'ha-page': {
    called: 'the High Availability Status window',
    source: words.normal.source,
    async read(gui, signal) {
      const { cluster, heartbeat, vip, active, standby } = await gui.haPage(signal)
      const servers = [active, standby].map(tile => `${tile.node} ${tile.publicAddress} ${tile.heartbeatAddress}`)
      return {
        told: `${cluster}, ${active.node} is active`,
        facts: { cluster, heartbeat, vip, servers: servers.toSorted().join('\n') },
      }
    },
  },
  'ha-sentence': {
    called: "the sentence beside the cluster's state",
    source: words.normal.source,
    factless: true,
    async read(gui, signal) {
      const { message } = await gui.haPage(signal)
      return { told: message, ...(message === normalSentence ? {} : { differs: `it says ${JSON.stringify(message)}` }) }
    },
  },
  'ha-tabs': {
    called: 'the tabs of High Availability Status',
    source: words.eventLogs.source,
    factless: true,
    async read(gui, signal) {
      const { tabs } = await gui.haPage(signal)
      return { told: tabs.join(', '), ...lacking(['host', 'eventLogs'], tabs) }
    },
  },
  'system-information': {
    called: 'System Information of High Availability Status',
    source: words.currentVersion.source,
    sameDuringLoss: true,
    async read(gui, signal) {
      const { systemInformation } = await gui.haPage(signal)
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
    factless: true,
    async read(gui, signal) {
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
    async read(gui, signal) {
      const { title, tiles: shown } = await gui.workspace(signal)
      return {
        told: shown.join(', '),
        ...lacking(['product', ...tiles], [title, ...shown]),
        facts: { title, tiles: shown.join('\n') },
      }
    },
  },
  'network-page': {
    called: 'the Network window',
    source: words.networkInterface.source,
    sameDuringLoss: true,
    async read(gui, signal) {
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
  'licences-in-use': {
    called: 'the licence usage in Smart Licensing',
    source: words.smartLicensing.source,
    factless: true,
    async read(gui, signal, { licensing, surroundings }) {
      if (surroundings) return { told: 'scenarios register the simulated products' }
      for await (const account of accountsIn(gui, licensing?.account, signal))
        if (usesLicences(account)) return { told: describeInventory([account]) }
      return { told: '', differs: nothingToCompare }
    },
  },
} satisfies Record<string, Kind>

const localAccount: Kind = {
  called: 'the account of `licensing.account`',
  source: 'the target file',
  factless: true,
  async read(gui, signal, { licensing }) {
    const inventory = await Array.fromAsync(accountsIn(gui, licensing?.account, signal))
    const status = inventory[0]?.status ?? 'not listed in Accounts'
    return {
      told: describeInventory(inventory),
      ...(gui.words.active.includes(status) ? {} : { differs: `${licensing?.account} is ${status}` }),
    }
  },
}

const console: Pick<Reading, 'name' | 'called' | 'source'> = {
  name: 'ha-status',
  called: 'the console (`ha_status`)',
  source: 'Cisco document 217212, SSM On-Prem 8.x High Availability Cluster, High Availability, step 3',
}

export function readings(target: SsmTarget): Reading<SsmTarget>[] {
  const kinds: Record<string, Kind> = { ...pages, ...(target.licensing && { 'local-account': localAccount }) }
  return [
    ...target.nodes.map(({ name: node }) => ({
      ...console,
      node,
      async read({ access, signal }: Reader<SsmTarget>) {
        const { cluster, pcsd, daemons, replication } = (await new SsmConsole(access).haStatus(node, signal)).status
        return { told: replication?.role ?? cluster, facts: { cluster, ...pcsd, ...daemons } }
      },
    })),
    ...Object.entries(kinds).map(([name, { read, ...kind }]) => ({
      name,
      ...kind,
      read: ({ browser, target, signal }: Reader<SsmTarget>) => read(guiIn(browser, target), signal, target),
    })),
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

/** Generous page timeouts: these readings check content, not speed. */
const timeoutFactor = 5
/** All readings share one session, which lasts as long as its browser. */
const opened = new WeakMap<KeptBrowser, Map<string, SsmGui>>()

function guiIn(browser: KeptBrowser, target: SsmTarget): SsmGui {
  const all = opened.get(browser) ?? new Map<string, SsmGui>()
  opened.set(browser, all)
  // A target with different wording needs its own reader.
  const key = JSON.stringify(target.words ?? {})
  const gui = all.get(key) ?? new SsmGui(target, browser, timeoutFactor)
  all.set(key, gui)
  return gui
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
    async read(gui, signal) {
      const rows = await gui.read([words[window].is], seen => rowsOn(seen, head && usual[head][0]), signal)
      return { told: `${rows.length} rows`, facts: { rows: rows.toSorted().join('\n') } }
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
