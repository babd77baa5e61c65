// Reads the fields, tables and messages on a page of a peer's web UI.
import type { Seen } from '../../../access/browser/page-query.ts'
import { anyOf, labelled, peerLabels, wordingFor, type ExpresswayWording } from '../labels.ts'
import { Unreadable } from '../../../unreadable.ts'
import { alarmsIn, alarmStates } from '../parse/alarm-list.ts'
import { wordIn } from '../parse/wording.ts'
import { joined } from '../../../access/browser/phrases.ts'

export interface Clustering {
  /** each peer's state by address: `This system`, `Active as expc01 (Resolved …)`, `Failed` */
  peers: Record<string, string>
  /** each peer's certificate status by address, if shown: `Valid`, `Invalid (…)` */
  certificates: Record<string, string>
  /** `Active` when the whole cluster replicates */
  database: string
}

/** What System > Clustering shows beside one peer's field, in its own words. */
export interface PeerRow {
  address: string
  state: string | undefined
  certificate: string | undefined
}

export const databaseStates = ['Active', 'Inactive', 'Failed']

/** The pages that list the calls and registrations of the whole cluster. */
export const activityPages = {
  callStatus: ['Status', 'Calls', 'Calls'],
  registrationsByDevice: ['Status', 'Registrations', 'By device'],
}
export type ActivityPage = keyof typeof activityPages

/** The page's message after a change: an ARIA alert or status, or a bar that starts with a known word. */
export function saidOn(seen: Seen, words: ExpresswayWording = wordingFor({})): string {
  const announced = [...seen.told('alert'), ...seen.told('status')]
  if (announced.length > 0) return announced.join(' ')
  const outcome = anyOf(words.outcome)
  const { text } = seen.phrases.find(({ role, text }) => role !== 'link' && outcome.exec(text)?.index === 0) ?? {}
  return text === undefined ? '' : `${outcome.exec(text)?.[0]}: ${seen.values({ outcome }).outcome}`
}

/** Undefined unless the page has all of them. */
export function readFields(seen: Seen, labels: string[], words: ExpresswayWording): Record<string, string> | undefined {
  const fields = labels.flatMap((label): [string, string][] => {
    const field = seen.field(labelled(label, words))
    return field ? [[label, field.text]] : []
  })
  return fields.length === labels.length ? Object.fromEntries(fields) : undefined
}

/** Undefined for another page. */
export function readClustering(seen: Seen, words: ExpresswayWording = wordingFor({})): Clustering | undefined {
  const [rows, database] = [peerRowsOn(seen, words), databaseOn(seen, words)]
  if (database === undefined || rows === undefined) return undefined
  return {
    peers: Object.fromEntries(rows.map(({ address, state = 'not shown' }) => [address, state])),
    certificates: Object.fromEntries(
      rows.flatMap(({ address, certificate }) => (certificate === undefined ? [] : [[address, certificate]])),
    ),
    database,
  }
}

/** The peers that have an address. Undefined if the page has no field for the first. */
export function peerRowsOn(seen: Seen, words: ExpresswayWording): PeerRow[] | undefined {
  const { database: _, ...texts } = clusteringValues(seen, words)
  if (texts[1] === undefined) return undefined
  return Object.entries(texts).flatMap(([number, text = '']) => {
    const field = seen.field(anyOf(peerLabels(number, words)))?.text.trim()
    const address = field ?? /[\w-]+(?:(?:\.|::?)[\w-]+)+/.exec(text)?.[0]
    const state = /\bClustering(?:\s*[:=]|\s)\s*(.*)$/is.exec(text)?.[1]?.trim()
    // An icon separates the certificate status from the state.
    const certificate = /\bCertificate(?:\s*[:=]|\s)\s*(\w+(?:\s*\([^)]*\))?)/i.exec(text)?.[1]
    return address ? [{ address, state, certificate }] : []
  })
}

/** One of `databaseStates`, or else the page's own words. */
export function databaseOn(seen: Seen, words: ExpresswayWording): string | undefined {
  const shown = clusteringValues(seen, words).database?.trim()
  if (!shown) return shown
  // The section's heading may have the same words as the label, and the line may have further cells.
  const afterLabel = (text: string): string =>
    text.replace(new RegExp(`^(?:${anyOf(words.databaseStatus).source}|status)`, 'i'), '')
  const line = seen.lines().find(phrases => joined(phrases.map(({ text }) => text)).endsWith(shown)) ?? []
  const cells = line.flatMap(({ text }) => wordIn(afterLabel(text), databaseStates) ?? [])
  return wordIn(afterLabel(shown), databaseStates) ?? (cells.length === 1 ? cells[0] : shown)
}

function clusteringValues(seen: Seen, words: ExpresswayWording) {
  const peer = (number: number): RegExp => anyOf(peerLabels(number, words))
  const peers = { 1: peer(1), 2: peer(2), 3: peer(3), 4: peer(4), 5: peer(5), 6: peer(6) }
  return seen.values({ ...peers, database: anyOf(words.databaseStatus) })
}

/**
 * Undefined unless the page has a table of alarms, or says that there are none. Throws `Unreadable` if an alarm has no
 * id or an unknown state.
 */
export function readAlarms(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const [ID, Severity, State] = [anyOf(words.alarmId), anyOf(words.severity), 'State']
  if (!hasTitle(seen, words.alarms)) return undefined
  // A table is found by at least two of its headings.
  const rows: Record<string, string>[] | undefined = seen.rows({ ID, State }) ?? seen.rows({ ID, Severity })
  if (!rows && seen.shows(Severity)) throw new Unreadable('the alarms on the page have no ID')
  if (!rows) return seen.phrases.some(({ role, text }) => role !== 'link' && saysNoAlarms(text)) ? [] : undefined
  // Other content follows an empty table and could be read as rows.
  const alarms = rows.filter(isAlarmRow)
  if (alarms.length === 0 && seen.phrases.some(({ text }) => /^\d{5}$/.test(text)))
    throw new Unreadable('it shows an ID outside the column of IDs')
  return alarmsIn({ Alarms: Object.fromEntries(alarms.entries()) })
}

/** An ID in another format counts if its row is complete. */
function isAlarmRow({ ID = '', State = '', Severity = State }: Record<string, string>): boolean {
  return (
    /\d{5}/.test(ID) || wordIn(State, alarmStates) !== undefined || (/^[\w-]*\d[\w-]*$/.test(ID) && Severity !== '')
  )
}

/** The whole sentence counts, because `No alarms could be read` says something else. */
export function saysNoAlarms(text: string): boolean {
  return noAlarms.test(text.trim())
}

const noAlarms = new RegExp(
  String.raw`^\W*(?:there are )?no (?:active )?alarms(?: are| were| have been)?(?: currently)?` +
    String.raw`(?: raised| found| present| active| to display| to show)?(?: on this \w+)?(?:\W*$|[.!] )`,
  'i',
)

/** A page without a Peer column names no peers. */
export function readBusyPeers(seen: Seen, page: ActivityPage, words: ExpresswayWording): string[] | undefined {
  const rows = seen.rows({ protocol: anyOf(words.protocolColumn), peer: anyOf(words.peerColumn) }) ?? []
  return hasTitle(seen, words[page]) ? [...new Set(rows.map(({ peer }) => peer))] : undefined
}

/** A page without a table has no entries. */
export function readDenied(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = hasTitle(seen, words.denyList)
  const heads = { type: anyOf(words.patternType), string: anyOf(words.patternString) }
  // Other content follows an empty table and could be read as rows.
  const rows = seen.rows(heads)?.filter(({ type }) => anyOf(words.patternTypes).test(type))
  return rows?.map(({ string }) => string) ?? (isThere ? [] : undefined)
}

/** A page without a table has no CAs. Throws `Unreadable` if the table lacks one of its headings. */
export function readTrusted(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = hasTitle(seen, words.trustedCa)
  const rows = seen.rows({ subject: anyOf(words.subject), issuer: anyOf(words.issuer) })
  if (isThere && !rows && seen.shows(anyOf([...words.subject, ...words.issuer])))
    throw new Unreadable('the table of trusted CAs has other headings. Set `subject` and `issuer` under `labels`.')
  return isThere ? (rows ?? []).map(({ subject }) => subject) : undefined
}

/** Whether a title ends with these words: `Registration Deny List`, `You are here: Status > Alarms`. */
export function hasTitle({ phrases }: Seen, labels: readonly string[]): boolean {
  const title = new RegExp(`(?:^|\\s)(?:${anyOf(labels).source})\\W*$`, 'i')
  return phrases.some(({ role, text }) => role !== 'link' && title.test(text))
}
