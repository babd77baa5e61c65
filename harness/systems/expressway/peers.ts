// Interprets what a peer reports about the cluster: its alarms, and which peers are connected.
import { normalized } from '../../text/ip-address.ts'
import type { XStatus } from './parse/xstatus.ts'
import { certifiedName, type ExpresswayTarget } from './target.ts'
import { wordingFor, type ExpresswayWording } from './labels.ts'

/** The database does not replicate with a peer. */
const databaseFailure = '20006'
/** A peer does not answer. */
const communicationFailure = '20004'
/** The ids of the alarms that a peer raises when it loses contact with another. */
export const lostPeerAlarms = [communicationFailure, databaseFailure]
/** The id of the alarm for a failed replication from the primary. Only the next replication clears it. */
export const noPrimaryAlarm = '20016'
/** The alarms that may accompany a lost peer: its ports are unreachable, or a subordinate has no primary. */
export const followingAlarms = [noPrimaryAlarm, '20021']
/** The id of the alarm that says that a saved cluster setting needs a restart. */
export const restartAlarm = '20007'
/**
 * `restartAlarm` and the alarms that may accompany it: settings differ from the primary's, or the TLS mode is pending.
 */
export const restartAlarms = [restartAlarm, '20012', '20020']
/** The alarms that may appear while the primary is changed: its settings differ, or it is unreachable. */
export const primaryAlarms = ['20012', ...followingAlarms]

/** The database is damaged or could not be loaded, or the system key differs from the primary's. */
const brokenPeerAlarms = ['15005', '15008', '40055']

/** Keeps only the cluster alarms. A peer may have others that its administrator accepts. */
export function clusterAlarms(alarms: string[]): string[] {
  return alarms.filter(id => /^20\d{3}$/.test(id) || brokenPeerAlarms.includes(id))
}

/** Why a peer considers the cluster unhealthy; undefined if it is healthy. */
export function troubleIn({ alarms, peers }: { alarms: string[]; peers: Record<string, boolean> }): string | undefined {
  const away = Object.keys(peers).filter(peer => !peers[peer])
  if (away.length > 0) return `not connected to ${away.join(', ')}`
  const own = clusterAlarms(alarms)
  return own.length > 0 ? `alarms ${own.join(', ')}` : undefined
}

/**
 * The alarm ids in `xStatus Alarm`, whether they appear as values or in block names. Throws if it lists alarms without
 * an id.
 */
export function alarmsIn(status: XStatus): string[] {
  const leaves = leavesOf(status)
  const ids = [
    ...leaves.flatMap(([name, value]) => (/^(alarm ?)?id$/i.test(name) ? [value] : [])),
    ...namesOf(status).flatMap(name => /^(?:alarm )?(\d{5})$/i.exec(name)?.[1] ?? []),
  ]
  if (ids.length === 0 && leaves.length > 0)
    throw new Error(`expected an ID for each alarm; got only ${leaves.map(([name]) => name).join(', ')}`)
  return [...new Set(ids)].sort()
}

function leavesOf(status: XStatus): [string, string][] {
  return Object.entries(status).flatMap(([name, value]): [string, string][] =>
    typeof value === 'string' ? (value === '' ? [] : [[name, value]]) : leavesOf(value),
  )
}

function namesOf(status: XStatus): string[] {
  return Object.entries(status).flatMap(([name, value]) => (typeof value === 'string' ? [] : [name, ...namesOf(value)]))
}

/** By address, the state of each peer in `xStatus Alternates` or `xStatus Cluster`. */
export function peersIn(status: XStatus, words: ExpresswayWording = wordingFor({})): Record<string, string> {
  return Object.fromEntries(
    Object.values(status).flatMap((value): [string, string][] => {
      if (typeof value === 'string') return []
      const firstOf = (keys: readonly string[]): string | undefined =>
        keys.map(key => value[key]).find((one): one is string => typeof one === 'string' && one !== '')
      const [address, state] = [firstOf(words.peerOf), firstOf(words.peerState)]
      return address !== undefined && state !== undefined
        ? [[address.replace(/^([^:]+):\d+$|^\[(.+)\](?::\d+)?$/, '$1$2'), state]]
        : Object.entries(peersIn(value, words))
    }),
  )
}

/** The node that has this name, FQDN or address. */
export function nodeAt(address: string, target: Pick<ExpresswayTarget, 'nodes' | 'web'>): string | undefined {
  const wanted = address.toLowerCase()
  return target.nodes.find(
    ({ name, addresses }) =>
      [name, certifiedName(name, target)].some(known => known?.toLowerCase() === wanted) ||
      Object.values(addresses).some(own => normalized(own) === normalized(wanted)),
  )?.name
}

/**
 * Whether each peer is connected, keyed by node name if possible. A console may list addresses and a page resolved
 * names, and either may omit the peer itself.
 */
export function inTouchBy(
  peers: Record<string, string>,
  own: string,
  target: Pick<ExpresswayTarget, 'nodes' | 'web'>,
): Record<string, boolean> {
  return Object.fromEntries(
    Object.entries(peers).map(([address, state]) => {
      const resolved = resolvedIn(state)
      const isOwn = /^This ?system\b/i.test(state)
      const node = isOwn ? own : (nodeAt(address, target) ?? (resolved && nodeAt(resolved, target)))
      return [node ?? address, isInTouch(state)]
    }),
  )
}

/** The address in a state such as `Active as expc01 (Resolved 'expc01.example.com' as '10.15.13.15')`. */
export function resolvedIn(state: string): string | undefined {
  return /\bas '([^']+)'\)/.exec(state)?.[1]
}

/** Whether a state from the Clustering page or the console means connected. */
export function isInTouch(state: string): boolean {
  return /^(?:This ?system|Active)\b/i.test(state)
}
