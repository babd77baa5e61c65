// What Haywire reads from a peer's console.
import { readClock } from '../../shared/service-clock.ts'
import { reportedCapacity } from '../access/reported-capacity.ts'
import { inTouchBy, nodeAt, peersIn } from '../peers.ts'
import { deniedOn, primaryAddress } from '../access/settings.ts'
import type { Kind } from './kind.ts'
import { oneFact, alarmsResult, listResult, peersResult } from './results.ts'
import { leftUnread } from '../../../tape.ts'
import { attemptToRead, Unreadable, unreadableIn } from '../../../unreadable.ts'
import { softwareVersion } from '../facts/machine.ts'
import { blocksIn, plain, valuesBelow } from '../parse/wording.ts'
import { stateIn } from '../facts/peer-states.ts'
import { clusterSettings } from '../facts/cluster-settings.ts'
import { statusIn } from '../parse/answer.ts'
import { parseXConfiguration } from '../parse/xconfiguration.ts'

const console = 'Administrator Guide X15.0, Reference Material, Command Reference'

export const consoleReadings = {
  'cluster-settings': {
    called: 'the cluster settings (`xConfiguration Alternates`)',
    source: console,
    sameDuringLoss: true,
    async read({ node, console, target, signal }) {
      const answer = await console.enter(node, 'xConfiguration Alternates', signal)
      const address = primaryAddress(await console.factsIn(node, answer, clusterSettings, signal))
      const settings = attemptToRead(() => parseXConfiguration(answer))
      const primary = address === undefined ? undefined : nodeAt(address, target)
      return {
        told: `${primary ?? address} is the configuration primary`,
        ...(primary === undefined
          ? { differs: `its primary is ${address ?? 'not set'}, which matches no node of the target` }
          : {}),
        facts:
          settings instanceof Unreadable
            ? { primary: address ?? '' }
            : Object.fromEntries(settings.map(({ path, value }) => [path.join(' '), value])),
      }
    },
  },
  settings: {
    called: 'the full configuration (`xConfiguration`)',
    // The cluster guide's peer-specific items.
    perNode: /^(?:SystemUnit|Alternates|Ethernet|IP|DNS|NTP|TimeZone|SNMP|Log|Option)\b/,
    source: console,
    sameDuringLoss: true,
    async read({ node, console, signal }) {
      const settings = await console.settings(node, '', signal)
      if (settings.length === 0) throw new Error('the console shows no settings')
      leftUnread({ texts: settings.map(({ value }) => value) })
      return {
        told: `${settings.length} settings`,
        // List entries may be renumbered, so compare only their content and order.
        facts: listsIn(settings.map(({ path, value }) => ({ path: path.join(' '), value }))),
      }
    },
  },
  'alarms-by-console': {
    called: 'the peer’s alarms (`xStatus Alarm`)',
    source: console,
    read: async ({ node, console, signal }) => alarmsResult(await console.alarms(node, signal)),
  },
  'peers-by-console': {
    called: 'the other peers (`xStatus Alternates`, or `xStatus Cluster`)',
    source: console,
    read: async ({ node, console, target, signal }) =>
      peersResult(inTouchBy(await console.peers(node, signal), node, target), node, target),
  },
  'deny-list-by-console': {
    called: 'the registration deny list (`xConfiguration Registration DenyList`)',
    source: console,
    sameDuringLoss: true,
    listsTestData: true,
    read: async ({ node, console, signal }) =>
      listResult((await deniedOn(console, node, signal)).map(({ name }) => name)),
  },
  'event-log': {
    called: 'the event log (`eventlog`)',
    source: 'a public guide to Expressway health checks uses `eventlog N`',
    async read({ node, console, signal }) {
      const lines = (await console.enter(node, 'eventlog 5', signal)).split(/\r?\n/)
      leftUnread({ texts: lines.flatMap(line => line.match(/(?<==)"[^"]*/g) ?? []) })
      const records = lines.filter(line => /^\d{4}-\d\d-\d\dT\S+ \S+ .*="/.test(line))
      if (records.length === 0)
        throw new Unreadable(
          `expected records with a time, a host and NAME="VALUE"; got ${JSON.stringify(lines.join(' ').slice(0, 120))}`,
        )
      return { told: `${records.length} records` }
    },
  },
  version: {
    called: 'the machine (`xStatus SystemUnit`)',
    source: console,
    sameDuringLoss: true,
    async read({ node, console, signal }) {
      const answer = await console.enter(node, 'xStatus SystemUnit', signal)
      const read = await console.factsIn(node, answer, { softwareVersion }, signal)
      const version = attemptToRead(() => read.softwareVersion)
      const status = attemptToRead(() => statusIn(answer))
      const facts = status instanceof Unreadable ? {} : leavesOf(Object.values(status)[0])
      return version instanceof Unreadable
        ? { told: 'no version', facts, unreadable: [version] }
        : { told: version, version, facts }
    },
  },
  capacity: {
    called: 'the cluster capacity that the peer reports (`xStatus Hardware`)',
    source: 'none: no document says where a peer reports it',
    async read({ node, console, signal }) {
      const reported = await reportedCapacity(console, node, signal)
      const unreadable = unreadableIn(reported)
      if (unreadable.length > 0) return { told: '', unreadable }
      const { platform, registrations, calls } = reported
      return oneFact('capacity', `${platform}: ${registrations} registrations, ${calls} calls`)
    },
  },
  'cluster-status': {
    called: 'the cluster status (`xStatus Cluster`)',
    source: console,
    async read({ node, console, target, signal }) {
      const states = peersIn(await console.statusOrNone(node, 'Cluster', signal), console.words)
      const { differs: _, ...result } = peersResult(inTouchBy(states, node, target), node, target)
      // An unknown word for a state is compared as it is, and shows no peer as connected or lost.
      const isKnown = !(attemptToRead(() => Object.values(states).map(stateIn)) instanceof Unreadable)
      return isKnown ? result : { told: Object.values(states).join(', '), facts: states }
    },
  },
  options: statusOf('Options', 'the option keys', /(Key|Description)$/i),
  'network-interfaces': statusOf('NetworkInterface', 'the network interfaces', /IPv4.*(Address|Mask)$/i),
  zones: statusOf('Zones', 'the zones', /Name$/i),
  'calls-by-console': countedIn('Calls'),
  'registrations-by-console': countedIn('Registrations'),
  'time-by-console': {
    called: 'the clock (`xStatus Time`, or `xStatus SystemUnit`)',
    source: console,
    read: ({ node, console, signal }) =>
      readClock(async () => {
        const time =
          valuesBelow(await console.statusOrNone(node, 'Time', signal), 'SystemTime')[0] ??
          valuesBelow(await console.status(node, 'SystemUnit', signal), 'SystemTime')[0]
        return time && `${time.slice(0, 19)} GMT`
      }),
  },
} satisfies Record<string, Kind>

/** The values of an `xStatus` element whose names match. The others are counters and times. */
function statusOf(element: string, called: string, steady: RegExp): Kind {
  return {
    called: `${called} (\`xStatus ${element}\`)`,
    source: console,
    sameDuringLoss: true,
    async read({ node, console, signal }) {
      const values = Object.entries(leavesOf(await console.statusOrNone(node, element, signal)))
      return listResult(values.flatMap(([name, value]) => (steady.test(name) ? value : [])))
    },
  }
}

/** Calls and registrations come and go, so their counter is read before and after the list that it must match. */
function countedIn(element: 'Calls' | 'Registrations'): Kind {
  return {
    called: `\`xStatus ${element}\` and its counter in \`xStatus ResourceUsage\``,
    source: console,
    async read({ node, console, signal }) {
      const current = new RegExp(`^ResourceUsage ${element} ((Non)?Traversal )?Current$`, 'i')
      const count = async (): Promise<number> =>
        Object.entries(leavesOf(await console.status(node, 'ResourceUsage', signal))).reduce(
          (sum, [name, value]) => sum + (current.test(name) ? Number(value) : 0),
          0,
        )
      const before = await count()
      const listed = blocksIn(await console.statusOrNone(node, element, signal))
        .flatMap(([name, list]) => (plain(name) === plain(element) ? Object.values(list) : []))
        .filter(entry => typeof entry !== 'string').length
      const counted = Math.min(before, await count())
      const told = `${counted} counted, ${listed} listed`
      // Not every call is counted: the counter is for licences.
      return { told, contradiction: counted > listed ? told : undefined }
    },
  }
}

/**
 * Groups settings by path. Numbered settings form a list, with one line for each entry and its fields. An entry without
 * any value is an unused slot, which a deletion may leave behind.
 */
export function listsIn(settings: { path: string; value: string }[]): Record<string, string> {
  const parts = settings.map(({ path, value }) => {
    const [, list = path, number = '', field = ''] = /^(.*?) (\d+)(?: (.*))?$/.exec(path) ?? []
    return { list, number, value, text: field === '' ? value : `${field}: ${value}` }
  })
  return Object.fromEntries(
    [...Map.groupBy(parts, ({ list }) => list)].flatMap(([list, own]) => {
      const lines = [...Map.groupBy(own, ({ number }) => number)]
        .filter(([number, fields]) => number === '' || fields.some(({ value }) => value !== ''))
        .map(([, fields]) => fields.map(({ text }) => text).join(', '))
      return lines.length > 0 ? [[list, lines.join('\n')]] : []
    }),
  )
}

function leavesOf(status: unknown, under: string[] = []): Record<string, string> {
  if (typeof status === 'string') return { [under.join(' ')]: status }
  return Object.assign(
    {},
    ...Object.entries(Object(status)).map(([name, value]) => leavesOf(value, [...under, name])),
  ) as Record<string, string>
}
