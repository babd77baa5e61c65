// What the machine says of itself, as one tree: the console prints it, the XML API sends it.
// Elements and their order are those of a saved /status.xml of X8.11 [M], as far as this machine has them.
import { alarms as known, alarmText, loggers, product } from './facts.ts'
import { utcTime } from './log.ts'
import type { Machine } from './machine.ts'
import { localUsage } from './ras.ts'

export type Tree = { [name: string]: Tree | string | number }

const numbered = (name: string, branches: Tree[]): Tree =>
  Object.fromEntries(branches.map((branch, i) => [`${name} ${i + 1}`, branch]))
const time = (at: number): string => (at ? utcTime(new Date(at)) : 'Time not set')

export function statusOf(machine: Machine): Tree {
  const { database, cluster, installation, sip, alarms } = machine
  const { address } = installation
  const usage = (current: number): Tree => ({ Current: current, Max: current, Total: current })
  const bandwidth = { Bandwidth: { LocalUsage: 0, ClusterUsage: 0 } }
  const local = localUsage(machine)
  const all = cluster.others().reduce((sum, peer) => sum + (machine.alternates(peer.address)?.kbps ?? 0), local)
  return {
    SystemUnit: {
      Product: product.shortName,
      Uptime: Math.floor((Date.now() - machine.startedAt) / 1000),
      SystemTime: time(Date.now()),
      TimeZone: database.get('TimeZone Name'),
      LocalTime: new Date().toLocaleString('sv-SE'),
      Software: {
        Version: product.version,
        Build: product.build,
        Name: product.softwareName,
        ReleaseDate: product.releaseDate,
        ReleaseKey: '',
        Configuration: { ...product.configuration, Expressway: installation.isEdge ? 'True' : 'False' },
      },
      Hardware: { Version: 'VMware', SerialNumber: installation.serial },
    },
    'Ethernet 1': { Speed: '10000full', IPv4: { Address: address, SubnetMask: '255.255.255.0' } },
    // Pairs of Key and Description [L]. That a key contains the serial number is a choice.
    Options: numbered(
      'Option',
      installation.options.map((Description, i) => ({ Key: `116341X${i}-1-${installation.serial}`, Description })),
    ),
    ExternalManager: { Status: 'Inactive' },
    ResourceUsage: {
      Calls: { Traversal: usage(0), NonTraversal: usage(sip.calls().length) },
      Registrations: usage(sip.own().length),
    },
    Calls: numbered(
      'Call',
      sip.calls().map(({ id, from, to, since }) => ({
        SerialNumber: id,
        State: 'Connected',
        StartTime: time(since),
        Source: from,
        Destination: to,
      })),
    ),
    Zones: {
      DefaultZone: { Name: 'DefaultZone', ...bandwidth },
      LocalZone: {
        DefaultSubZone: { Name: 'DefaultSubZone', Bandwidth: { LocalUsage: local, ClusterUsage: all } },
        ClusterSubZone: { Name: 'ClusterSubZone', ...bandwidth },
      },
    },
    Alternates: Object.fromEntries(cluster.others().map(peer => [`Peer ${peer.id}`, alternate(machine, peer.address)])),
    Registrations: numbered(
      'Registration',
      sip.own().map(({ alias, contact, since, agent }) => ({
        Protocol: 'SIP',
        Node: installation.name,
        CreationTime: time(since),
        SIP: { AOR: alias, Contact: contact },
        VendorInfo: agent,
        Authenticated: 'True',
      })),
    ),
    SIP: {
      'Ethernet 1': {
        IPv4: {
          UDP: { Status: 'Inactive' },
          TCP: { Status: 'Active', Address: `${address}:${database.get('SIP TCP Port')}` },
          TLS: { Status: 'Active', Address: `${address}:${database.get('SIP TLS Port')}` },
        },
      },
    },
    H323: { Registration: { Status: 'Inactive' }, CallSignaling: { Status: 'Inactive' } },
    Loggers: numbered(
      'Logger',
      loggers.map(module => ({ Module: module, TraceLevel: 'Info' })),
    ),
    Cluster: clusterStatus(machine),
    Alarm: numbered(
      'Alarm',
      alarms.standing().map(({ id, state, first, last }) => ({
        ID: id,
        Status: state,
        Severity: known[id]!.severity,
        Description: alarmText(id),
        FirstRaised: time(first),
        LastRaised: time(last),
      })),
    ),
    // The numbers of warnings have gaps: they are places in the list of all warnings that there are.
    Warnings: Object.fromEntries(
      alarms.standing().map(({ id, state }) => [
        `Warning ${Object.keys(known).indexOf(id) * 7 + 12}`,
        {
          ID: known[id]!.uuid,
          Reason: alarmText(id),
          State: state === 'Acknowledged' ? 'Acknowledged' : 'Unacknowledged',
        },
      ]),
    ),
  }
}

// No saved output of a cluster is public. These are the leaves that a neighbour's peers have there.
function alternate(machine: Machine, address = ''): Tree {
  const ras = machine.alternates(address)
  const status: Tree = { Status: ras ? (ras.active ? 'Active' : 'Failed') : 'Unknown' }
  if (ras && !ras.active) status.Cause = 'No response from gatekeeper'
  return { ...status, Address: address, Port: 1719, LastStatusChange: time(ras?.since ?? 0) }
}

// The element is known [P], its leaves are not: all choices.
function clusterStatus({ database, cluster }: Machine): Tree {
  const states = { active: 'Active', failed: 'Failed', unknown: 'Unknown', self: 'ThisSystem' }
  const peers = cluster.peers().map((peer): [string, Tree] => [
    `Node ${peer.id}`,
    {
      Peer: peer.typed,
      Role: peer === cluster.primary() ? 'Primary' : 'Subordinate',
      State: states[peer.state],
      Certificate: peer.certificate,
    },
  ])
  return {
    Name: database.get('Alternates Cluster Name'),
    DatabaseState: cluster.databaseStatus(),
    TLSVerification: database.get('Alternates Cluster TLSVerification'),
    LastSynchronization: time(cluster.synchronisation.last),
    NextSynchronization: time(cluster.synchronisation.next),
    ...Object.fromEntries(peers),
  }
}

// The tree as the console prints it: four blanks, then three more for each level [L].
export function printed(name: string, tree: Tree): string[] {
  const lines = (branch: Tree, depth: number): string[] =>
    Object.entries(branch).flatMap(([key, value]) => {
      const indent = ' '.repeat(4 + 3 * depth)
      if (typeof value !== 'object') return `${indent}${key}: ${typeof value === 'number' ? value : `"${value}"`}`
      const below = lines(value, depth + 1)
      return below.length ? [`${indent}${key}:`, ...below] : `${indent}${key}: /`
    })
  return [`*s ${name}: /`, ...lines(tree, 0), '*s/end', '']
}

export function xml(tree: Tree): string {
  return Object.entries(tree)
    .map(([key, value]) => {
      const [, name = key, item = '1'] = /^(.+) (\d+)$/.exec(key) ?? []
      const inner = typeof value === 'object' ? xml(value) : escaped(String(value))
      return inner ? `<${name} item="${item}">${inner}</${name}>` : `<${name} item="${item}"/>`
    })
    .join('')
}

export const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, sign => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' })[sign]!)
