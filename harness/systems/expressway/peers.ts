// What a peer says of the cluster, whichever way it is asked: its alarms, and which peers it is in touch with.
import type { XStatus } from './parse/xstatus.ts'
import { certifiedName, type ExpresswayTarget } from './target.ts'
import { wordingFor, type ExpresswayWording } from './words.ts'

/** The database does not replicate with a peer. */
const databaseFailure = '20006'
/** A peer does not answer. */
const communicationFailure = '20004'
/** The ids of the alarms that a peer raises when it loses contact with another. */
export const lostPeerAlarms = [communicationFailure, databaseFailure]
/** The primary's configuration could not be copied. Only the next copy ends this alarm. */
export const noPrimaryAlarm = '20016'
/** What may follow from a lost peer: no connection to its ports; and on a subordinate, no primary. */
export const followingAlarms = [noPrimaryAlarm, '20021']
/** A setting of the cluster's was saved, and takes effect with the next restart. */
export const restartAlarm = '20007'
/** What may go with it: TLS verifies otherwise than is set, or the peer's settings are not the primary's yet. */
export const restartAlarms = [restartAlarm, '20012', '20020']
/** While peers are told of a new primary: its settings are others, it cannot be reached, or peers disagree who it is. */
export const primaryAlarms = ['20012', ...followingAlarms]

/** Of a peer whose database is damaged or could not be loaded, or whose system key is another than the primary's. */
const brokenPeerAlarms = ['15005', '15008', '40055']

/** Those about the cluster: a peer may have others that its administrator lives with. */
export function clusterAlarms(alarms: string[]): string[] {
  return alarms.filter(id => /^20\d{3}$/.test(id) || brokenPeerAlarms.includes(id))
}

/** Why the cluster is not whole by what a peer says; undefined where it is. */
export function troubleIn({ alarms, peers }: { alarms: string[]; peers: Record<string, boolean> }): string | undefined {
  const away = Object.keys(peers).filter(peer => !peers[peer])
  if (away.length > 0) return `not in touch with ${away.join(', ')}`
  const own = clusterAlarms(alarms)
  return own.length > 0 ? `alarms ${own.join(', ')}` : undefined
}

/**
 * Identities of the alarms in `xStatus Alarm`, however the console nests them: as a value, or in the name of a block. Throws
 * where it tells of others.
 */
export function alarmsIn(status: XStatus): string[] {
  const told = leavesOf(status)
  const ids = [
    ...told.flatMap(([name, value]) => (/^(alarm ?)?id$/i.test(name) ? [value] : [])),
    ...namesOf(status).flatMap(name => /^(?:alarm )?(\d{5})$/i.exec(name)?.[1] ?? []),
  ]
  if (ids.length === 0 && told.length > 0)
    throw new Error(`its alarms have no ID, but ${told.map(([name]) => name).join(', ')}`)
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
      const told = (keys: readonly string[]): string | undefined =>
        keys.map(key => value[key]).find((one): one is string => typeof one === 'string' && one !== '')
      const [address, state] = [told(words.peerOf), told(words.peerState)]
      return address !== undefined && state !== undefined
        ? [[address.replace(/^([^:]+):\d+$/, '$1'), state]]
        : Object.entries(peersIn(value, words))
    }),
  )
}

/** The node that this address of a peer means: its name with a domain, or its own address. */
export function nodeAt(address: string, target: Pick<ExpresswayTarget, 'nodes' | 'web'>): string | undefined {
  const wanted = address.toLowerCase()
  return target.nodes.find(
    ({ name, addresses }) =>
      [name, certifiedName(name, target)].some(known => known?.toLowerCase() === wanted) ||
      Object.values(addresses).includes(wanted),
  )?.name
}

/**
 * Whether each peer is in touch, by the node's name where that can be told: a console may list addresses, a page names that
 * it has resolved, and either may leave the peer itself out.
 */
export function inTouchBy(
  peers: Record<string, string>,
  own: string,
  target: Pick<ExpresswayTarget, 'nodes' | 'web'>,
): Record<string, boolean> {
  return Object.fromEntries(
    Object.entries(peers).map(([address, state]) => {
      const resolved = /\bas '([^']+)'\)/.exec(state)?.[1]
      const isOwn = /^This ?system\b/i.test(state)
      const node = isOwn ? own : (nodeAt(address, target) ?? (resolved && nodeAt(resolved, target)))
      return [node ?? address, isInTouch(state)]
    }),
  )
}

/** Whether that peer is in touch, by what stands beside its address, or by what the console has as its state. */
export function isInTouch(state: string): boolean {
  return /^(?:This ?system|Active)\b/i.test(state)
}
