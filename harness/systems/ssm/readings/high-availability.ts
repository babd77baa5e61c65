// What Haywire reads from the High Availability Status window.
import { eventLogs, readEvents } from '../access/pages/event-log.ts'
import type { HaPage } from '../access/pages/high-availability.ts'
import { words } from '../labels.ts'
import { type Kind, type Shared, oncePerRound, lacking } from './kind.ts'
import { isOwnTrouble } from '../../../access.ts'
import { Unreadable, unreadableIn } from '../../../unreadable.ts'
import { marked } from '../facts/values.ts'
import { placeOf } from '../parse/wording.ts'

/** The status sentence of a healthy cluster (SSM-02). */
export const normalSentence = 'The status of the high availability cluster is normal.'
/** And while one server is down (SSM-13). */
export const degradedSentence = 'The cluster is degraded One of the cluster nodes is offline'
/** The documented System Information: memory, disk and version for the active server, `--` for the standby (SSM-04). */
export const documentedInformation = {
  active: { memory: /^\d[\d.]* ?[GT]i?B$/i, disk: /^\d[\d.]* ?[GT]i?B$/i, version: /^\d\S*$/ },
  standby: { memory: '--', disk: '--', version: '--' },
}

export const haReadings = {
  'ha-page': {
    called: 'the High Availability Status window',
    source: words.normal.source,
    sameDuringLoss: /^(vip|servers)$/,
    async read(gui, reader) {
      const page = await haPageIn(gui, reader)
      const { cluster, heartbeat, vip, active, standby } = marked(page) as HaPage
      const servers = [active, standby].map(tile => `${tile.node} ${tile.publicAddress} ${tile.heartbeatAddress}`)
      return {
        told: `${cluster}, ${active.node} is active`,
        facts: { cluster, heartbeat, vip, servers: servers.toSorted().join('\n') },
        working: [active, standby].flatMap(({ node, state }) => (['Active', 'Standby'].includes(state) ? node : [])),
        unreadable: unreadableIn(page),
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
        ...(placeOf(normalSentence, message) >= 0 ? {} : { differs: `it says ${JSON.stringify(message)}` }),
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
        if (isOwnTrouble(error) && !(error instanceof Unreadable)) throw error
        throw new Error('there is no line with a time', { cause: error })
      })
      return { told: `${events.length} events` }
    },
  },
} satisfies Record<string, Kind>

const haPageIn: Shared<Promise<HaPage>> = oncePerRound((gui, { signal }) => gui.haPage(signal))

function oddInformation({ active, standby }: HaPage['systemInformation']): string | undefined {
  const keys = ['memory', 'disk', 'version'] as const
  if (keys.some(key => standby[key] !== documentedInformation.standby[key])) return 'the standby'
  return keys.find(key => !documentedInformation.active[key].test(active[key]))
}
