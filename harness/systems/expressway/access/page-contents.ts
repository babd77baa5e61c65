// Reads the fields, tables and messages on a page of a peer's web UI.
import type { Seen } from '../../../access/browser/page-query.ts'
import { anyOf, labelled, peerLabels, wordingFor, type ExpresswayWording } from '../labels.ts'

export interface Clustering {
  /** each peer's state by address: `This system`, `Active as expc01 (Resolved …)`, `Failed` */
  peers: Record<string, string>
  /** each peer's certificate status by address, if shown: `Valid`, `Invalid (…)` */
  certificates: Record<string, string>
  /** `Active` when the whole cluster replicates */
  database: string
}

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
  const peer = (number: number): RegExp => anyOf(peerLabels(number, words))
  const { database, ...fields } = seen.values({
    1: peer(1),
    2: peer(2),
    3: peer(3),
    4: peer(4),
    5: peer(5),
    6: peer(6),
    database: anyOf(words.databaseStatus),
  })
  if (database === undefined || fields[1] === undefined) return undefined
  const lines = Object.values(fields).flatMap((text = '') => {
    const address = /[\w-]+(?:(?:\.|::?)[\w-]+)+/.exec(text)?.[0]
    const state = /Clustering:\s*(.*)$/s.exec(text)?.[1]
    // An icon separates the certificate status from the state.
    const certificate = /Certificate:\s*(\w+(?:\s*\([^)]*\))?)/.exec(text)?.[1]
    return address === undefined ? [] : [{ address, state: (state ?? 'not shown').trim(), certificate }]
  })
  return {
    peers: Object.fromEntries(lines.map(({ address, state }) => [address, state])),
    certificates: Object.fromEntries(
      lines.flatMap(({ address, certificate }) => (certificate === undefined ? [] : [[address, certificate]])),
    ),
    // The section's heading may contain the same words.
    database: /\bActive\b/i.test(database) && !/\b(?:not|in) ?active\b/i.test(database) ? 'Active' : database.trim(),
  }
}

/** A page without a table has no alarms. Throws if the table has no ID column. */
export function readAlarms(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = hasTitle(seen, words.alarms)
  const rows = seen.rows({ severity: anyOf(words.severity), id: anyOf(words.alarmId) })
  if (isThere && !rows && seen.shows(anyOf(words.severity))) throw new Error('the alarms on the page have no ID')
  return isThere ? [...new Set((rows ?? []).flatMap(({ id }) => /\d{5}/.exec(id)?.[0] ?? []))].sort() : undefined
}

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

/** A page without a table has no CAs. */
export function readTrusted(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = hasTitle(seen, words.trustedCa)
  const rows = seen.rows({ subject: anyOf(words.subject), issuer: anyOf(words.issuer) }) ?? []
  return isThere ? rows.map(({ subject }) => subject) : undefined
}

/** Whether a title ends with these words: `Registration Deny List`, `You are here: Status > Alarms`. */
function hasTitle({ phrases }: Seen, labels: readonly string[]): boolean {
  const title = new RegExp(`(?:^|\\s)(?:${anyOf(labels).source})\\s*$`, 'i')
  return phrases.some(({ role, text }) => role !== 'link' && title.test(text))
}
