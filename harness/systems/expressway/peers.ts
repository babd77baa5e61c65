// Interprets what a peer reports about the cluster: its alarms, and which peers are connected.
import { normalized } from '../../text/ip-address.ts'
import type { XStatus } from './parse/xstatus.ts'
import { certifiedName, type ExpresswayTarget } from './target.ts'
import { wordingFor, type ExpresswayWording } from './labels.ts'
import { valuesCalled } from './parse/wording.ts'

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

/** By address, the state of each peer in `xStatus Alternates` or `xStatus Cluster`. */
export function peersIn(status: XStatus, words: ExpresswayWording = wordingFor({})): Record<string, string> {
  return Object.fromEntries(
    peerBlocksIn(status, words).flatMap(({ address, block }) =>
      valuesCalled(block, words.peerState)
        .slice(0, 1)
        .map(state => [address, state]),
    ),
  )
}

/** The blocks that have a peer's address. If one has no state, those inside it count instead. */
export function peerBlocksIn(status: XStatus, words: ExpresswayWording): { address: string; block: XStatus }[] {
  return Object.values(status).flatMap(block => {
    if (typeof block === 'string') return []
    const [address] = valuesCalled(block, words.peerOf)
    const hasState = valuesCalled(block, words.peerState).length > 0
    const inside = address !== undefined && hasState ? [] : peerBlocksIn(block, words)
    return address === undefined || inside.length > 0 ? inside : [{ address: withoutPort(address), block }]
  })
}

export function withoutPort(address: string): string {
  return address.replace(/^([^:]+):\d+$|^\[(.+)\](?::\d+)?$/, '$1$2')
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
  return /\bas\s+['"‘“]?([\w.:]+)['"’”]?\s*\)/i.exec(state)?.[1]
}

/** Whether a state from the Clustering page or the console means connected. */
export function isInTouch(state: string): boolean {
  return /^(?:This ?system|Active)\b/i.test(state)
}
