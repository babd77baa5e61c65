// The High Availability Status window: the cluster's state, the two servers side by side, and their system information.
import type { Phrase } from '../../../../access/browser/phrases.ts'
import type { Seen } from '../../../../access/browser/page-query.ts'
import type { Way } from '../gui.ts'
import { anyOf, patternOf, usual, words, type SsmWord, type SsmWording } from '../../labels.ts'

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

/** Returns the page in the documented wording; undefined for another page or one that is still loading. */
export function readHaPage(seen: Seen, wording: SsmWording = usual): HaPage | undefined {
  const text = seen.phrases.map(({ text }) => text).join(' ')
  const state = `(${patternOf(wording.normal)}|${patternOf(wording.degraded)})`
  const [, cluster, message] =
    new RegExp(String.raw`(?:^|\s)${state}\s+(\S.*?)\s${patternOf(wording.heartbeat)}\s`).exec(text) ?? []
  const connection = `(${patternOf(wording.connected)}|${patternOf(wording.disconnected)})`
  const heartbeat = new RegExp(String.raw`${patternOf(wording.connectionStatus)}:?\s*${connection}\b`).exec(text)?.[1]
  const vip = new RegExp(String.raw`\b${patternOf(wording.vip)}:?\s+(\S+)`).exec(text)?.[1]
  // Each heading occurs first above the server's tile, then above its system information.
  const [active, ...activeMachine] = called(seen, wording.activeServer)
  const [standby, ...standbyMachine] = called(seen, wording.standbyServer)
  if (!cluster || !message || !heartbeat || !vip || !active || !standby) return undefined
  const inDocument = (said: string, ...keys: SsmWord[]): string => {
    const key = keys.find(key => new RegExp(`^${patternOf(wording[key])}$`, 'i').test(said))
    return key === undefined ? said : usual[key][0]
  }
  const tileIn = (role: string, text: string): ServerTile | undefined => {
    // `public address (10.10.10.5) primary-node (192.168.1.4) Active`
    const [, publicAddress = '', node = '', heartbeatAddress = '', state = ''] =
      /^[^()]*\((\S+)\)\s+(\S+)\s+\((\S+)\)\s+(\w+)/.exec(text) ?? []
    if (state === '') return undefined
    return { node, publicAddress, heartbeatAddress, role, state: inDocument(state, 'active', 'standby', 'degraded') }
  }
  const [left, right] = [
    tileIn(words.activeServer.is, seen.below(active, standby)),
    tileIn(words.standbyServer.is, seen.below(standby, active)),
  ]
  if (!left || !right) return undefined
  return {
    cluster: inDocument(cluster, 'normal', 'degraded') as HaPage['cluster'],
    message: message.trim(),
    heartbeat: inDocument(heartbeat, 'connected', 'disconnected') as HaPage['heartbeat'],
    vip,
    active: left,
    standby: right,
    tabs: [wording.host, wording.eventLogs].flatMap(tab => (seen.shows(anyOf(tab)) ? tab[0] : [])),
    systemInformation: {
      active: machineBelow(seen, activeMachine.at(-1), standbyMachine.at(-1), wording),
      standby: machineBelow(seen, standbyMachine.at(-1), activeMachine.at(-1), wording),
    },
  }
}

function called(seen: Seen, all: readonly string[]): Phrase[] {
  return seen.phrases.filter(({ text }) => all.includes(text))
}

/** `Physical Memory 7.62 GB Disk Space 7.70 GB Current Version 8-202006` */
function machineBelow(
  seen: Seen,
  head: Phrase | undefined,
  beside: Phrase | undefined,
  { physicalMemory, diskSpace, currentVersion }: SsmWording,
): SystemInformation {
  const text = head ? seen.below(head, beside) : ''
  const after = (label: readonly string[], figure: string): string =>
    new RegExp(String.raw`${patternOf(label)}:?\s+(${figure})`).exec(text)?.[1] ?? ''
  const size = String.raw`\d[\d.]* ?[GT]i?B|--`
  return {
    memory: after(physicalMemory, size),
    disk: after(diskSpace, size),
    version: after(currentVersion, String.raw`\S+`),
  }
}
