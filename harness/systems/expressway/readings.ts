// The table of all that Haywire reads from an Expressway cluster: each peer's console, web UI, XML and REST API.
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { MayDiffer } from '../../history/history.ts'
import type { ReadingResult, Reader, Reading } from '../contract/reading.ts'
import { dateHeader, readClock, readDateHeader } from '../shared/service-clock.ts'
import { peerEndpointsOf } from './peer-endpoints.ts'
import { reportedCapacity } from './access/reported-capacity.ts'
import { documentedFields } from './access/clustering-fields.ts'
import { ExpresswayConsole } from './access/console.ts'
import { singlePeerEndpoint } from './workload/sip-endpoints.ts'
import { expectOwnCertificate } from './faults/replace-certificate.ts'
import { activityPages, type ActivityPage } from './access/page-contents.ts'
import { PeerPages } from './access/pages.ts'
import { inTouchBy, nodeAt, peersIn } from './peers.ts'
import { deniedLocation, deniedOn, peerAddresses, primaryNumber } from './access/settings.ts'
import type { ExpresswayTarget } from './target.ts'
import { alarmsInXml, deniedInXml, primaryInXml } from './parse/xml.ts'
import { busyPeersByRest, certificateOf, clusterDigest, peersByRest, xmlAt } from './access/api.ts'
import { insteadOf, words } from './labels.ts'

type Parts = Reader<ExpresswayTarget> & { node: string; console: ExpresswayConsole; pages: PeerPages }

interface Kind extends Omit<Reading, 'name' | 'node' | 'read'> {
  /** whether the target has it; by default all do */
  where?(target: ExpresswayTarget): boolean
  read(parts: Parts): Promise<ReadingResult>
}

const console = 'Administrator Guide X15.0, Reference Material, Command Reference'
const xml = 'public monitoring plug-ins request `/getxml?location=…`'

/** Keyed by the names that scenarios and checks use in `needs`. */
const kinds = {
  'cluster-settings': {
    called: 'the cluster settings (`xConfiguration Alternates`)',
    source: console,
    sameDuringLoss: true,
    async read({ node, console, target, signal }) {
      const settings = await console.settings(node, 'Alternates', signal)
      const number = primaryNumber(settings)
      const address = peerAddresses(settings).find(peer => peer.number === number)?.address
      const primary = address === undefined ? undefined : nodeAt(address, target)
      return {
        told: `${primary ?? address} is the configuration primary`,
        ...(primary === undefined
          ? { differs: `its primary is ${address ?? 'not set'}, which matches no node of the target` }
          : {}),
        facts: Object.fromEntries(settings.map(({ path, value }) => [path.join(' '), value])),
      }
    },
  },
  settings: {
    called: 'the full configuration (`xConfiguration`)',
    source: console,
    sameDuringLoss: true,
    async read({ node, console, signal }) {
      const settings = await console.settings(node, '', signal)
      if (settings.length === 0) throw new Error('the console shows no settings')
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
      const records = lines.filter(line => /^\d{4}-\d\d-\d\dT\S+ \S+ .*="/.test(line))
      if (records.length === 0)
        throw new Error(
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
      const { SystemUnit: unit = {} } = await console.status(node, 'SystemUnit', signal)
      const facts = leavesOf(unit)
      const version = facts['Software Version']
      return { told: version ?? 'no version', version, facts }
    },
  },
  capacity: {
    called: 'the cluster capacity that the peer reports (`xStatus Hardware`)',
    source: 'none: no document says where a peer reports it',
    async read({ node, console, signal }) {
      const { platform, registrations, calls } = await reportedCapacity(console, node, signal)
      return oneFact('capacity', `${platform}: ${registrations} registrations, ${calls} calls`)
    },
  },
  'cluster-status': {
    called: 'the cluster status (`xStatus Cluster`)',
    source: console,
    async read({ node, console, target, signal }) {
      const peers = inTouchBy(peersIn(await console.statusOrNone(node, 'Cluster', signal)), node, target)
      const { differs: _, ...result } = peersResult(peers, node, target)
      return result
    },
  },
  options: statusOf('Options', 'the option keys', /(Key|Description)$/),
  'network-interfaces': statusOf('NetworkInterface', 'the network interfaces', /IPv4.*(Address|Mask)$/),
  zones: statusOf('Zones', 'the zones', /Name$/),
  'calls-by-console': countedIn('Calls'),
  'registrations-by-console': countedIn('Registrations'),
  'time-by-console': {
    called: 'the clock (`xStatus Time`, or `xStatus SystemUnit`)',
    source: console,
    read: ({ node, console, signal }) =>
      readClock(async () => {
        const time =
          leavesOf(await console.statusOrNone(node, 'Time', signal))['Time SystemTime'] ??
          leavesOf(await console.status(node, 'SystemUnit', signal))['SystemUnit SystemTime']
        return time && `${time.slice(0, 19)} GMT`
      }),
  },
  'overview-page': {
    called: 'the page Status > Overview',
    source: 'Administrator Guide X15.0, Status and System Information',
    sameDuringLoss: true,
    async read({ pages, signal }) {
      const text = await pages.overview(signal)
      const version = /\bX\d+(?:\.\d+)+/.exec(text)?.[0]
      if (version === undefined) throw new Error(`expected the software version; got ${text.slice(0, 120)}`)
      return oneFact('version', version)
    },
  },
  'clustering-page': {
    called: 'the page System > Clustering',
    source: words.clustering.source,
    sameDuringLoss: new RegExp(`^(${documentedFields.map(RegExp.escape).join('|')})$`),
    async read({ node, pages, target, signal }) {
      const page = await pages.clusteringLayout(signal, documentedFields)
      const missing = documentedFields.filter(label => !page.labels.includes(label))
      const peers = peersResult(inTouchBy(page.peers, node, target), node, target)
      const unfinished = missing.length > 0 ? `it has no ${missing.join(', no ')}` : peers.differs
      return {
        told: `${peers.told}; the database is ${page.database}`,
        ...(unfinished === undefined ? {} : { differs: unfinished }),
        ...(missing.length > 0 ? { instead: insteadOf(missing, page.names) } : {}),
        facts: { ...peers.facts, database: page.database, ...page.values },
        working: peers.working,
      }
    },
  },
  'alarms-by-page': {
    called: 'the page Status > Alarms',
    source: words.alarms.source,
    read: async ({ pages, signal }) => alarmsResult(await pages.alarms(signal)),
  },
  'calls-by-page': listedOn('callStatus'),
  'registrations-by-page': listedOn('registrationsByDevice'),
  'trusted-cas': {
    called: 'the page Maintenance > Security > Trusted CA certificate',
    source: words.trustedCa.source,
    sameDuringLoss: true,
    read: async ({ pages, signal }) => listResult((await pages.trusted(signal)).toSorted()),
  },
  'deny-list-by-page': {
    called: 'the page Configuration > Registration > Deny List',
    source: words.denyList.source,
    sameDuringLoss: true,
    listsTestData: true,
    // This is the last page to be read, so log out afterwards.
    async read(parts) {
      try {
        return await likeTheConsole(parts, () => parts.pages.denied(parts.signal))
      } finally {
        await parts.pages.close()
      }
    },
  },
  'alarms-by-xml': {
    called: 'the alarms as XML',
    source: xml,
    read: async ({ node, target, signal }) =>
      alarmsResult(alarmsInXml(await xmlAt('/Status/Alarm', node, target, signal))),
  },
  'cluster-settings-by-xml': {
    called: 'the cluster settings as XML',
    source: xml,
    sameDuringLoss: true,
    async read({ node, target, signal }) {
      const text = await xmlAt('/Configuration/Alternates', node, target, signal)
      const number = primaryInXml(text)
      if (number === undefined) throw new Error('it does not say which peer is the configuration primary')
      return oneFact('primary', `peer ${number} is the configuration primary`)
    },
  },
  'deny-list-by-xml': {
    called: 'the registration deny list as XML',
    source: xml,
    sameDuringLoss: true,
    listsTestData: true,
    read: parts =>
      likeTheConsole(parts, async names => {
        const text = await xmlAt(deniedLocation, parts.node, parts.target, parts.signal)
        return deniedInXml(text, names)
      }),
  },
  'cluster-by-xml': {
    called: 'the cluster configuration for comparing peers (`/alternatesconfiguration.xml`)',
    source: 'Cluster Creation and Maintenance Guide X15.4, Troubleshooting',
    // No facts: the digest may cover the run's test data.
    read: async ({ node, target, signal }) => ({ told: `digest ${await clusterDigest(node, target, signal)}` }),
  },
  'peers-by-rest': {
    called: 'the peer list in the REST API (`/api/v1/provisioning/common/cluster/peers`)',
    source: 'public scripts read `PeerAddress` there',
    sameDuringLoss: true,
    async read({ node, target, signal }) {
      const peers = await peersByRest(node, target, signal)
      if (peers.length === 0 && !target.alone) throw new Error('it lists no peer')
      return oneFact('peers', peers.join(', ') || 'none')
    },
  },
  'calls-by-rest': activeIn('call'),
  'registrations-by-rest': activeIn('registration'),
  'date-header': { ...dateHeader, read: ({ node, target }) => readDateHeader(peerEndpointsOf(target), node) },
  'server-certificate': {
    called: 'the server certificate',
    source: 'RFC 8446, 4.4.2',
    sameDuringLoss: true,
    read: async ({ node, target, signal }) => oneFact('fingerprint', await certificateOf(node, target, signal)),
  },
  'own-certificate': {
    called: 'the certificate that healing restores',
    source: 'the target file: `certificates`, `valid`',
    factless: true,
    where: ({ certificates }) => certificates !== undefined,
    async read({ node, target, signal }) {
      if (target.certificates?.[node]) await expectOwnCertificate(target, node, signal)
      return { told: 'the peer uses it' }
    },
  },
  registration: {
    called: 'a brief registration of a SIP endpoint',
    source: 'the target file: `sip`',
    factless: true,
    where: ({ sip }) => sip !== undefined,
    async read({ node, target, signal }) {
      const own = target.nodes.find(({ name }) => name === node)
      if (!own || !target.sip) return { told: 'not tried' }
      const endpoint = singlePeerEndpoint(own, target.sip)
      try {
        return { told: `registered with ${await endpoint.register(signal)}` }
      } finally {
        await endpoint.leave()
      }
    },
  },
} satisfies Record<string, Kind>

export type ReadingName = keyof typeof kinds

export function readings(target: ExpresswayTarget): Reading<ExpresswayTarget>[] {
  return Object.entries(kinds as Record<string, Kind>).flatMap(([name, { where = () => true, read, ...kind }]) =>
    where(target)
      ? target.nodes.map(({ name: node }) => ({
          name,
          ...kind,
          node,
          read: (parts: Reader<ExpresswayTarget>) =>
            read({
              ...parts,
              node,
              console: new ExpresswayConsole(parts.access),
              pages: pagesFor(parts.browser, node, parts.target),
            }),
        }))
      : [],
  )
}

/** Facts that may differ between the start and the end of a scenario. */
export const mayDiffer: MayDiffer[] = [
  { fact: '^version: .*(?:Uptime|Time)$', why: 'it is a time' },
  { fact: '^settings: SystemUnit Maintenance', why: 'a restart ends the maintenance mode' },
]

/** The pages of all peers load at the same time, and their speed is not being judged. */
const timeoutFactor = 5
/** One login for all pages of a peer. */
const opened = new WeakMap<KeptBrowser, Map<string, PeerPages>>()

function pagesFor(browser: KeptBrowser, node: string, target: ExpresswayTarget): PeerPages {
  const all = opened.get(browser) ?? new Map<string, PeerPages>()
  opened.set(browser, all)
  // A reader is tied to its labels, so different labels need a new one.
  const key = `${node} ${JSON.stringify(target.words ?? {})}`
  const pages = all.get(key) ?? new PeerPages(target, node, browser, timeoutFactor)
  all.set(key, pages)
  return pages
}

/** Logs out of the sessions that the readings opened. */
export async function closeReadings(browser: KeptBrowser): Promise<void> {
  await Promise.all(Array.from(opened.get(browser)?.values() ?? [], pages => pages.close()))
}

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
      const current = new RegExp(`^ResourceUsage ${element} ((Non)?Traversal )?Current$`)
      const count = async (): Promise<number> =>
        Object.entries(leavesOf(await console.status(node, 'ResourceUsage', signal))).reduce(
          (sum, [name, value]) => sum + (current.test(name) ? Number(value) : 0),
          0,
        )
      const before = await count()
      const listed = Object.keys((await console.statusOrNone(node, element, signal))[element] ?? {}).length
      const counted = Math.min(before, await count())
      const told = `${counted} counted, ${listed} listed`
      // Not every call is counted: the counter is for licences.
      return { told, contradiction: counted > listed ? told : undefined }
    },
  }
}

function activeIn(resource: 'call' | 'registration'): Kind {
  return {
    called: `the ${resource}s in the REST API`,
    source: `public scripts read \`/api/management/status/${resource}/${resource}\``,
    async read({ node, target, signal }) {
      const peers = await busyPeersByRest(`${resource}/${resource}`, node, target, signal)
      return busyResult(peers, target)
    },
  }
}

function listedOn(page: ActivityPage): Kind {
  return {
    called: `the page ${activityPages[page].join(' > ')}`,
    source: words[page].source,
    read: async ({ pages, target, signal }) => busyResult(await pages.busyPeers(page, signal), target),
  }
}

function busyResult(peers: string[], target: ExpresswayTarget): ReadingResult {
  const working = peers.flatMap(peer => nodeAt(peer, target) ?? [])
  return { told: `on ${working.length} peers`, working }
}

/** Another view of the deny list must have each entry that the console lists both before and after it. */
async function likeTheConsole(
  { node, console, signal }: Parts,
  read: (names: string[]) => Promise<string[]>,
): Promise<ReadingResult> {
  const listed = async (): Promise<string[]> => (await deniedOn(console, node, signal)).map(({ name }) => name)
  const before = await listed()
  const shown = await read(before)
  const [missing] = new Set(before).intersection(new Set(await listed())).difference(new Set(shown))
  const differs = `it does not list ${missing}, but the console does`
  return { ...listResult(shown), ...(missing !== undefined && { differs, contradiction: differs }) }
}

function oneFact(name: string, value: string): ReadingResult {
  return { told: value, facts: { [name]: value } }
}

function alarmsResult(alarms: string[]): ReadingResult {
  return { told: alarms.join(', ') || 'none', facts: { alarms: alarms.join('\n') } }
}

function listResult(names: string[]): ReadingResult {
  return { told: `${names.length} entries`, facts: { entries: names.join('\n') } }
}

function peersResult(
  peers: Record<string, boolean>,
  own: string,
  { alone, nodes }: ExpresswayTarget,
): ReadingResult & { working: string[] } {
  const others = Object.keys(peers).filter(peer => peer !== own)
  const unknown = alone ? [] : nodes.flatMap(({ name }) => (name === own || name in peers ? [] : [name]))
  const told = others.map(peer => `${peer} ${peers[peer] ? 'connected' : 'not connected'}`).join(', ') || 'no peers'
  return {
    told,
    ...(unknown.length > 0
      ? { differs: `it does not list ${unknown.join(' and ')}; it lists ${others.join(', ') || 'no peers'}` }
      : {}),
    facts: Object.fromEntries(others.map(peer => [peer, peers[peer] ? 'in touch' : 'out of touch'])),
    working: others.filter(peer => peers[peer]),
  }
}

/** Groups settings by path. Numbered settings form a list, with one line for each entry and its fields. */
export function listsIn(settings: { path: string; value: string }[]): Record<string, string> {
  const lists = new Map<string, Map<string, string[]>>()
  for (const { path, value } of settings) {
    const [, list = path, number = '', field = ''] = /^(.*?) (\d+)(?: (.*))?$/.exec(path) ?? []
    const entries = lists.get(list) ?? new Map<string, string[]>()
    lists.set(list, entries)
    entries.set(number, [...(entries.get(number) ?? []), field === '' ? value : `${field}: ${value}`])
  }
  return Object.fromEntries(
    Array.from(lists, ([list, entries]) => [
      list,
      Array.from(entries.values(), fields => fields.join(', ')).join('\n'),
    ]),
  )
}

function leavesOf(status: unknown, under: string[] = []): Record<string, string> {
  if (typeof status === 'string') return { [under.join(' ')]: status }
  return Object.assign(
    {},
    ...Object.entries(Object(status)).map(([name, value]) => leavesOf(value, [...under, name])),
  ) as Record<string, string>
}
