// The High Availability Status window: the cluster's state, the two servers side by side, and their system information.
// Each part is found by itself, and its function throws `Unreadable` unless it is certain.
import { isIP } from 'node:net'
import { joined, sharedHeight, type Phrase } from '../../../../access/browser/phrases.ts'
import type { Seen } from '../../../../access/browser/page-query.ts'
import { attemptToRead, Unreadable } from '../../../../unreadable.ts'
import type { Way } from '../gui.ts'
import { anyOf, patternOf, usual, words, type SsmWording } from '../../labels.ts'
import { agreed, among, placeOf, plain, tokensOf } from '../../parse/wording.ts'

export interface HaPage {
  cluster: 'Normal' | 'Degraded'
  message: string
  heartbeat: 'Connected' | 'Disconnected'
  vip: string
  active: ServerTile
  standby: ServerTile
  /** The window's tabs. */
  tabs: string[]
  systemInformation: { active: SystemInformation; standby: SystemInformation }
}

/** The role tile (`Standby Server`) and the state button (`Degraded`) are two facts. */
export interface ServerTile {
  node: string
  publicAddress: string
  heartbeatAddress: string
  role: string
  state: string
}

/** `--` where the product shows no figure. */
export interface SystemInformation {
  memory: string
  disk: string
  version: string
}

export const highAvailability: Way = [words.highAvailability.is]

export interface ShownPage {
  seen: Seen
  wording: SsmWording
  /** the servers' names in the target file; empty if they are not known */
  servers: readonly string[]
}

export type Side = 'active' | 'standby'

/** Returns the page in the documented wording; undefined for another page or one that is still loading. */
export function readHaPage(seen: Seen, wording: SsmWording = usual): HaPage | undefined {
  const page = { seen, wording, servers: [] }
  const tile = (side: Side): ServerTile => {
    const [publicAddress, heartbeatAddress] = addressesOn(page, side)
    return { node: nodeOn(page, side), publicAddress, heartbeatAddress, role: roleOf(side), state: stateOn(page, side) }
  }
  const read = attemptToRead(() => ({
    cluster: clusterOn(page),
    message: messageOn(page),
    heartbeat: heartbeatOn(page),
    vip: vipOn(page),
    active: tile('active'),
    standby: tile('standby'),
    tabs: tabsOn(page),
    systemInformation: informationOn(page),
  }))
  return read instanceof Unreadable ? undefined : read
}

export function roleOf(side: Side): string {
  return words[`${side}Server`].is
}

export function clusterOn(page: ShownPage): HaPage['cluster'] {
  const { normal, degraded } = page.wording
  const states = overviewOf(page).flatMap(({ text }) => stateLine(text, page.wording)?.state ?? [])
  return agreed(states, `it shows neither ${normal[0]} nor ${degraded[0]} above the servers`)
}

/** The text between the cluster's state and the heartbeat. */
export function messageOn(page: ShownPage): string {
  const texts = overviewOf(page).map(({ text }) => text)
  const start = texts.findIndex(text => stateLine(text, page.wording))
  if (start < 0) throw new Unreadable("it shows no sentence beside the cluster's state")
  const { heartbeat, connectionStatus, vip } = page.wording
  const after = [stateLine(texts[start] ?? '', page.wording)?.rest ?? '', ...texts.slice(start + 1)]
  const end = after.findIndex(text =>
    [...heartbeat, ...connectionStatus, ...vip].some(label => placeOf(label, text) === 0),
  )
  return joined(after.slice(0, end < 0 ? undefined : end))
}

export function heartbeatOn(page: ShownPage): HaPage['heartbeat'] {
  const { connectionStatus, connected, disconnected } = page.wording
  const absent = `it shows neither ${connected[0]} nor ${disconnected[0]} after ${connectionStatus[0]}`
  const states = valuesAfter(connectionStatus, page).map(text => {
    const state = documented(text, ['connected', 'disconnected'], page.wording)
    if (state === undefined) throw new Unreadable(absent)
    return state
  })
  return agreed(states, absent)
}

export function vipOn(page: ShownPage): string {
  const addresses = valuesAfter(page.wording.vip, page).flatMap(text => tokensOf(text).find(isIP) ?? [])
  return agreed(addresses, `it shows no address after ${page.wording.vip[0]}`)
}

/** `public address (10.10.10.5) primary-node (192.168.1.4) Active` */
export function nodeOn(page: ShownPage, side: Side): string {
  const tokens = tileOf(page, side).flatMap(tokensOf)
  const names =
    page.servers.length === 0
      ? tokens.filter((_, index) => index + 1 === tokens.findLastIndex(isIP))
      : tokens.flatMap(token => among(token, page.servers) ?? [])
  return agreed(names, `it shows no server's name below ${roleOf(side)}`)
}

export function addressesOn(page: ShownPage, side: Side): [publicAddress: string, heartbeatAddress: string] {
  const tokens = tileOf(page, side).flatMap(tokensOf)
  const all = tokens.filter(isIP)
  const label = tokens.findIndex(token => plain(token) === 'public')
  const publicAddress = tokens.slice(Math.max(0, label)).find(isIP)
  const heartbeatAddress = all.find(address => address !== publicAddress)
  if (all.length !== 2 || publicAddress === undefined || heartbeatAddress === undefined)
    throw new Unreadable(`it shows ${all.length} addresses below ${roleOf(side)}, not a public and a heartbeat address`)
  return [publicAddress, heartbeatAddress]
}

export function stateOn(page: ShownPage, side: Side): string {
  const texts = tileOf(page, side)
  const states = texts.flatMap((text, index) => {
    // The state may share its line with an address, but one that has a label is about something else.
    const own = text.slice(text.search(/\d[)\]](?!.*\d[)\]])/) + 1 || 0).replace(/^[)\]]/, '')
    return texts[index - 1]?.endsWith(':')
      ? []
      : (documented(own, ['active', 'standby', 'degraded'], page.wording) ?? [])
  })
  const { active, standby, degraded } = page.wording
  return agreed(states, `it shows none of ${active[0]}, ${standby[0]} and ${degraded[0]} below ${roleOf(side)}`)
}

export function tabsOn({ seen, wording }: ShownPage): string[] {
  return (['host', 'eventLogs'] as const).flatMap(tab => (seen.shows(anyOf(wording[tab])) ? words[tab].is : []))
}

export function informationOn(page: ShownPage): HaPage['systemInformation'] {
  const [active, standby] = [headingsOf(page, 'active').slice(1).at(-1), headingsOf(page, 'standby').slice(1).at(-1)]
  return { active: machineBelow(page, active, standby), standby: machineBelow(page, standby, active) }
}

/** Each occurs first above the server's tile, then above its system information. */
function headingsOf({ seen, wording }: ShownPage, side: Side): Phrase[] {
  return seen.phrases.filter(({ text }) => among(text, wording[`${side}Server`]))
}

/** All that precedes the servers' tiles, which have states too. */
function overviewOf(page: ShownPage): readonly Phrase[] {
  const { phrases } = page.seen
  const headings = [...headingsOf(page, 'active'), ...headingsOf(page, 'standby')]
  const isVip = (text: string): boolean => page.wording.vip.some(label => placeOf(label, text) >= 0)
  const end = phrases.findIndex(
    phrase =>
      headings.includes(phrase) ||
      (/\(\S+\)/.test(phrase.text) && !isVip(phrase.text) && tokensOf(phrase.text).some(isIP)),
  )
  return phrases.slice(0, end < 0 ? undefined : end)
}

/** `Normal`, `Status: Normal`, or the state with the next sentence after it. */
function stateLine(text: string, wording: SsmWording): { state: HaPage['cluster']; rest: string } | undefined {
  const label = String.raw`(?:(?:cluster|ha|status|state)[\s:]+)*`
  const pattern = new RegExp(
    String.raw`^[^\p{L}\d]*${label}(${patternOf([...wording.normal, ...wording.degraded])})(.*)$`,
    'iu',
  )
  const [, said = '', after = ''] = pattern.exec(text) ?? []
  const state = documented(said, ['normal', 'degraded'], wording)
  const rest = after.replace(/^[\s.:,–—-]+/, '')
  const isWhole = plain(rest) === '' || (/^\p{Lu}\p{Ll}/u.test(rest) && !after.startsWith(':'))
  return state !== undefined && isWhole ? { state, rest } : undefined
}

/** For each place of the label, the rest of its phrase, or else the next phrase. */
function valuesAfter(label: readonly string[], { seen: { phrases } }: ShownPage, within = phrases): string[] {
  const pattern = new RegExp(String.raw`(?<![\p{L}\d])${patternOf(label)}(?![\p{L}\d])(.*)$`, 'iu')
  const hasValue = (text: string): boolean => /[\p{L}\d]|--/u.test(text)
  return within.flatMap(phrase => {
    const rest = pattern.exec(phrase.text)?.[1]
    if (rest === undefined) return []
    return hasValue(rest)
      ? rest
      : (phrases.slice(phrases.indexOf(phrase) + 1).find(({ text }) => hasValue(text))?.text ?? '')
  })
}

/** The texts below a server's heading, up to the system information. */
function tileOf(page: ShownPage, side: Side): string[] {
  const { phrases } = page.seen
  const [head, ...again] = headingsOf(page, side)
  const [other, ...otherAgain] = headingsOf(page, side === 'active' ? 'standby' : 'active')
  if (!head || !other) throw new Unreadable(`it lacks the heading ${roleOf('active')} or ${roleOf('standby')}`)
  const areSideBySide = sharedHeight(head.box, other.box) > 0
  const ends = [...again, ...otherAgain, ...(areSideBySide ? [] : [other])]
  const following = phrases.slice(phrases.indexOf(head) + 1)
  const end = following.findIndex(phrase => ends.includes(phrase))
  const part = following.slice(0, end < 0 ? undefined : end)
  const below = page.seen.phrasesBelow(head, areSideBySide ? other : undefined)
  return part.flatMap(phrase => (below.includes(phrase) ? phrase.text : []))
}

/** The documented word for a state that the page shows in the target's wording. */
function documented<Key extends State>(text: string, keys: Key[], wording: SsmWording): Capitalize<Key> | undefined {
  const key = keys.find(key => among(text, wording[key]))
  return key && (usual[key][0] as Capitalize<Key>)
}

type State = 'normal' | 'degraded' | 'connected' | 'disconnected' | 'active' | 'standby'

/** `Physical Memory 7.62 GB Disk Space 7.70 GB Current Version 8-202006` */
function machineBelow(page: ShownPage, head: Phrase | undefined, beside: Phrase | undefined): SystemInformation {
  const column = head ? page.seen.phrasesBelow(head, beside) : []
  const after = (label: readonly string[], figure: string): string =>
    new RegExp(String.raw`^[\s:]*(${figure})`, 'i').exec(valuesAfter(label, page, column)[0] ?? '')?.[1] ?? ''
  const size = String.raw`\d[\d.]* ?[GT]i?B|--`
  const { physicalMemory, diskSpace, currentVersion } = page.wording
  return {
    memory: after(physicalMemory, size),
    disk: after(diskSpace, size),
    version: after(currentVersion, String.raw`\S+`),
  }
}
