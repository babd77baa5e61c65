// Finds each part of `ha_status` by itself, so that a line which Haywire does not know costs at most that part. Each
// function throws `Unreadable` unless it is certain.
import { isIP } from 'node:net'
import { Unreadable } from '../../../unreadable.ts'
import { linesOf, quoted } from '../../transcripts/transcript.ts'
import { failedActionIn, lagOf, type FailedAction, type HaStatus, type Lag, type Replication } from './ha-status.ts'
import { agreed, among, plain, tokensOf } from './wording.ts'

export interface StatusText {
  /** trimmed, and without empty ones */
  lines: string[]
  /** the servers' names in the target file */
  servers: readonly string[]
}

/** Far longer than any line that matters, but short enough to keep the patterns fast. */
const lineLimit = 1000

export function statusText(transcript: string, servers: readonly string[]): StatusText {
  const lines = linesOf(transcript).map(({ text }) => text.replaceAll(/\s+/g, ' ').trim())
  return { lines: lines.filter(line => line !== '' && line.length <= lineLimit), servers }
}

export const daemonNames = ['corosync', 'pacemaker', 'pcsd']
/** The states of `pg_stat_replication`: https://www.postgresql.org/docs/15/monitoring-stats.html */
export const senderStates = ['streaming', 'catchup', 'startup', 'backup', 'stopping']

const notRunning =
  /^error (?:cluster is not currently running on this node|error running crm mon is pacemaker running)$/
const roleSentence = /^(?:database|db) is currently the replication (\S+)(.*)$/
const databaseDown = /^(?:database|db) service not currently running$/
const heading = /^(?:pcsd status|daemon status|database replication status|replication (?:to|from) \S+)$/

export function clusterIn({ lines }: StatusText): HaStatus['cluster'] {
  const said = lines.map(plain)
  const has = (pattern: RegExp): boolean => said.some(line => pattern.test(line))
  // pcs prints these only if Pacemaker has answered.
  const runs = has(/^(?:pcsd status|daemon status)$|^current dc /)
  const stopped = has(notRunning)
  if (has(/^ha is not enabled$/)) {
    if (runs || has(roleSentence)) throw new Unreadable('it says that HA is not enabled, and also shows a cluster')
    return 'not-enabled'
  }
  if (runs && stopped) throw new Unreadable('it says that the cluster is not running, and also shows its status')
  // A stand-alone server prints the same error, but no word about a database.
  if (stopped && !has(/\b(?:database|db)\b/)) throw new Unreadable('it does not say whether HA is enabled')
  if (stopped) return 'stopped'
  // Only the cluster starts the database.
  if (runs || (has(roleSentence) && !has(/^error /))) return 'running'
  throw new Unreadable('no line says whether the cluster is running')
}

export function roleIn(text: StatusText): Replication['role'] {
  const roles = aboutReplication(text).flatMap((line): Replication['role'][] => {
    if (databaseDown.test(plain(line))) return ['down']
    const [, role, rest = ''] = roleSentence.exec(plain(line)) ?? []
    if (role === undefined) return []
    if (role !== 'master' && role !== 'slave') throw new Unreadable(`${quoted(role)} is neither master nor slave`)
    // After the role may only come its direction and the peer.
    const opposite = role === 'master' ? 'from' : 'to'
    const direction = /^ \S+ (to|from) /.exec(rest)?.[1]
    const endsWithPeer = isIP(tokensOf(line).at(-1) ?? '') !== 0 || /\(\S*\d\)$/.test(line)
    if (rest === '' || (direction !== undefined && direction !== opposite && endsWithPeer)) return [role]
    throw new Unreadable(`the line with the role goes on with ${quoted(rest.trim())}`)
  })
  return agreed(roles, 'no line says "Database is currently the replication master" or "slave", or that it is down')
}

export function peerIn(text: StatusText): NonNullable<Replication['peer']> {
  const found = aboutReplication(text).flatMap(line => {
    const [name, address, ...more] = tokensOf(/\breplicating\W+(?:to|from)\b(.*)$/i.exec(line)?.[1] ?? '')
    return name === undefined || address === undefined || more.length > 0 ? [] : `${name} ${address}`
  })
  const [name = '', address = ''] = agreed(found, 'no line says "Replicating to NAME (ADDRESS)" or "from"').split(' ')
  return { name, address }
}

/** One column of the table of standbys, which is recognized by the names of two of its columns. */
export function standbyColumn(text: StatusText, name: string): string[] {
  const lines = aboutReplication(text)
  const heads = lines.filter(line => cellsOf(line).filter(cell => among(cell, standbyColumns)).length > 1)
  if (heads.length !== 1) throw new Unreadable(`it has ${heads.length} tables with ${standbyColumns.join(', ')}`)
  const below = lines.slice(lines.indexOf(heads[0] ?? ''))
  const end = below.findIndex(line => rowCount.test(plain(line)))
  const [names = [], ...rows] = rowsIn(end < 0 ? below : below.slice(0, end))
  const counted = Number(rowCount.exec(plain(below[end] ?? ''))?.[1])
  if (counted !== rows.length || rows.some(row => row.length !== names.length))
    throw new Unreadable('the table of standbys does not end with its number of rows')
  const column = names.findIndex(cell => among(cell, [name]))
  if (column < 0 && rows.length > 0) throw new Unreadable(`the table of standbys has no column ${name}`)
  return rows.map(row => row[column] ?? '')
}

const standbyColumns = ['client_addr', 'backend_start', 'state', 'write_lag', 'flush_lag', 'replay_lag']
const rowCount = /^(\d+) rows?$/

function rowsIn(lines: string[]): string[][] {
  const rows: string[][] = []
  const isRule = (line: string): boolean => plain(line) === ''
  for (const line of lines.filter(line => cellsOf(line).length > 1 && !isRule(line))) {
    const [last, cells] = [rows.at(-1), cellsOf(line)]
    // A narrow terminal wraps a row before a bar.
    if (last && cells[0] === '' && last[0] !== '') last.push(...cells.slice(1))
    else rows.push(cells)
  }
  return rows
}

function cellsOf(line: string): string[] {
  return line.split(/[|│]/).map(cell => cell.trim())
}

export function lagIn(cell: string): Lag {
  const lag = lagOf(cell)
  if (lag === undefined) throw new Unreadable(`a lag of ${quoted(cell)} is neither a byte count nor a duration`)
  return lag
}

/** Null if the database has never replayed anything. */
export function replayLocationIn(text: StatusText): string | null {
  const lines = aboutReplication(text)
  const start = lines.findIndex(line => /\bpg last (?:xlog replay location|wal replay lsn)\b/.test(plain(line)))
  const end = lines.findIndex((line, index) => index > start && plain(line) === '1 row')
  if (start < 0 || end < 0) throw new Unreadable('it has no table pg_last_wal_replay_lsn with one row')
  const between = lines.slice(start + 1, end).filter(line => plain(line) !== '')
  if (between.length === 0) return null
  const locations = between.flatMap(cellsOf).filter(cell => /^[\da-f]{1,8}\/[\da-f]{1,8}$/i.test(cell))
  return agreed(locations, 'the table pg_last_wal_replay_lsn has no location').toUpperCase()
}

export function pcsdIn(text: StatusText): HaStatus['pcsd'] {
  return statesBelow('PCSD Status', text, text.servers, ['Online', 'Offline', 'Unable to authenticate'])
}

export function daemonsIn(text: StatusText): HaStatus['daemons'] {
  const states = ['active', 'inactive'].flatMap(now => ['enabled', 'disabled'].map(atBoot => `${now}/${atBoot}`))
  return statesBelow('Daemon Status', text, daemonNames, states)
}

export function hasSection(title: string, { lines }: StatusText): boolean {
  return lines.some(line => among(line, [title]))
}

/** A line with an unknown state is skipped, unless it is about one of `names`. */
function statesBelow(
  title: string,
  { lines }: StatusText,
  names: readonly string[],
  known: string[],
): Record<string, string> {
  const start = lines.findIndex(line => among(line, [title]))
  if (start < 0) throw new Unreadable(`it has no heading ${title}`)
  const end = lines.findIndex((line, index) => index > start && heading.test(plain(line)))
  const entries = lines.slice(start + 1, end < 0 ? undefined : end).flatMap(line => {
    // pcs 0.9 adds a node's address in brackets if it differs from the name.
    const [, first = '', rest = ''] = /^\W*([\w.-]*\w)(?: \(\S*[.:]\S*\))?(.*)$/.exec(line) ?? []
    const [name, state] = [among(first, names), among(rest, known)]
    if (name !== undefined && state === undefined)
      throw new Unreadable(`${quoted(line)} has none of the states ${known.join(', ')}`)
    return state === undefined ? [] : { name: name ?? first, state }
  })
  if (entries.length === 0) throw new Unreadable(`no line below ${title} has one of the states ${known.join(', ')}`)
  // Other entries count only if the product has other names than the target file.
  const own = entries.filter(({ name }) => names.includes(name))
  const stateOf = (name: string): string =>
    agreed(
      entries.flatMap(entry => (entry.name === name ? entry.state : [])),
      name,
    )
  return Object.fromEntries((own.length < names.length ? entries : own).map(({ name }) => [name, stateOf(name)]))
}

export function failedActionsIn(text: StatusText): FailedAction[] {
  const actions = text.lines.flatMap(line => failedActionIn(line) ?? [])
  if (actions.length > 0) return actions
  const doubt = text.lines.find(line => /^failed (?!fencing)|_(?:monitor|start|stop|promote|demote)_\d/i.test(line))
  if (doubt !== undefined) throw new Unreadable(`it lists no failed action that Haywire knows at ${quoted(doubt)}`)
  // They would be listed above these.
  if (!['PCSD Status', 'Daemon Status'].some(title => hasSection(title, text)))
    throw new Unreadable('it does not have the status of pcs')
  return []
}

/** All lines, unless one of them puts the database's answer in doubt. */
function aboutReplication({ lines }: StatusText): string[] {
  const doubt = lines.find(line =>
    /^(?:psql|fatal)\b|^error\b.*\b(?:psql|database|db|replication)\b|^warning\b.*\breplication\b/.test(plain(line)),
  )
  if (doubt !== undefined) throw new Unreadable(`it says ${quoted(doubt)}`)
  return lines
}
