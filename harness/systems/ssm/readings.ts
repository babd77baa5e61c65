// The table of all that Haywire reads from an SSM On-Prem cluster: the consoles, and the pages and the API at the VIP.
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { MayDiffer } from '../../history/history.ts'
import type { Reader, Reading, ReadingResult } from '../contract/reading.ts'
import { dateHeader, readDateHeader } from '../shared/service-clock.ts'
import { SsmConsole } from './access/console.ts'
import { endpointsOf } from './endpoints.ts'
import { SsmGui } from './access/gui.ts'
import type { SsmTarget } from './target.ts'
import type { Kind } from './readings/kind.ts'
import { haReadings } from './readings/high-availability.ts'
import { workspaceReadings } from './readings/workspace.ts'
import { licenceReadings, licensingPrerequisites } from './readings/licences.ts'
import { ifReadable, unreadableIn, type Unreadable } from '../../unreadable.ts'
import { haStatusFacts } from './facts/ha-status.ts'
import { told } from './facts/values.ts'
import type { HaStatus } from './parse/ha-status.ts'

const atVip: Record<string, Kind> = {
  ...haReadings,
  ...workspaceReadings,
  ...licenceReadings,
  'date-header': { ...dateHeader, read: (_gui, { target }) => readDateHeader(endpointsOf(target)) },
  ...licensingPrerequisites,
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
        return statusResult((await new SsmConsole(access).haStatus(node, signal)).status)
      },
    })),
    ...Object.entries(atVip).flatMap(([name, { where = () => true, read, ...kind }]) =>
      where(target) ? { name, ...kind, read: (reader: Reader<SsmTarget>) => read(guiIn(reader, kind), reader) } : [],
    ),
  ]
}

function statusResult(status: HaStatus): ReadingResult {
  const role = ifReadable(() => status.replication?.role)
  const [online, daemons] = [ifReadable(() => status.pcsd), ifReadable(() => status.daemons)]
  // Only a standby is sure to have replayed something.
  const isNeeded = ({ fact }: Unreadable): boolean => role === 'slave' || fact !== haStatusFacts.replayLocation.name
  return {
    told: told(() => status.replication?.role ?? status.cluster),
    facts: { cluster: told(() => status.cluster), ...online, ...daemons },
    working: Object.entries(online ?? {}).flatMap(([server, state]) => (state === 'Online' ? server : [])),
    unreadable: unreadableIn(status).filter(isNeeded),
  }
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

function guiIn({ access, browser, target }: Reader<SsmTarget>, { secondLogin }: Pick<Kind, 'secondLogin'>): SsmGui {
  const all = opened.get(browser) ?? new Map<string, SsmGui>()
  opened.set(browser, all)
  // A target with different wording needs its own reader.
  const key = JSON.stringify([secondLogin, target.words ?? {}, target.readings])
  const gui = all.get(key) ?? new SsmGui(target, browser, timeoutFactor, access)
  all.set(key, gui)
  return gui
}
