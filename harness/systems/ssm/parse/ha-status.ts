// Parses `ha_status` strictly: an unknown line is never skipped, and a missing value is never guessed.
import { isIP } from 'node:net'
import { quoted } from '../../transcripts/transcript.ts'
import { ConsoleTranscript } from '../../transcripts/console-transcript.ts'
import { readWrapped } from '../../transcripts/wrapped.ts'

/** The parsed output of `ha_status`. */
export interface HaStatus {
  /** The state of the cluster software on this node. */
  cluster: 'running' | 'stopped' | 'not-enabled'
  /** The state of each node: `Online`, `Offline`, … */
  pcsd: Record<string, string>
  /** The state of each daemon: `active/enabled`, … */
  daemons: Record<string, string>
  failedActions: FailedAction[]
  /** Null if HA is not enabled. */
  replication: Replication | null
}

export interface FailedAction {
  /** resource, action and interval in ms: `db_monitor_20000` */
  operation: string
  node: string
  /** the return code in words: `not running` */
  reason: string
  /** Null if the console prints no numeric code. */
  rc: number | null
}

export interface Replication {
  /** The role of this node's database; `down` if it is not running. */
  role: 'master' | 'slave' | 'down'
  /** The peer and its public address; null if the database is down. */
  peer: { name: string; address: string } | null
  toStandby: Standby[]
  /** The last location replayed here; null on a master that never was a standby, or if the database is down. */
  replayLocation: string | null
}

export interface Standby {
  clientAddr: string
  backendStart: string
  state: string
  /** Bytes, or from PostgreSQL 10 on a duration such as `00:00:00.012`; null if unknown. */
  writeLag: Lag
  flushLag: Lag
  replayLag: Lag
}

export type Lag = number | string | null

/**
 * Accepts both product generations: two-line `Failed Actions:` and one-line `Failed Resource Actions:`, `Database
 * service…` and `DB service…`. If the top has scrolled away, parsing starts at the first heading. Throws NotUnderstood.
 */
export function parseHaStatus(transcript: string): HaStatus {
  return readWrapped(transcript, parse)
}

function parse(transcript: string): HaStatus {
  const reader = new ConsoleTranscript(transcript, 'ha_status', firstHeading)
  const stopped = readStopped(reader)
  const running = stopped ? undefined : readCluster(reader)
  const cluster = running
    ? { cluster: 'running' as const, ...running }
    : { cluster: 'stopped' as const, pcsd: {}, daemons: {}, failedActions: [] }

  if (!running && reader.takes('HA is not enabled.')) {
    reader.expectEnd()
    return { ...cluster, cluster: 'not-enabled', replication: null }
  }
  if (!reader.takes('Database Replication Status:'))
    reader.refuse(running || stopped ? 'Database Replication Status:' : 'a heading of ha_status')
  let stoppedAfterwards = false
  const replication = readReplication(reader, role => {
    // Errors come last if stdout and stderr were captured separately.
    if (role === 'down' && !running && !stopped) stoppedAfterwards = readStopped(reader)
    if (role === 'down' && !running && !stopped && !stoppedAfterwards)
      reader.reject('the database is down, and no line says whether the cluster runs')
    if (role !== 'down' && stopped)
      reader.reject('the cluster is not running on this node, and yet its database has a role')
  })
  reader.expectEnd()
  // Only the cluster starts the database, so a role implies a running cluster even if those lines scrolled away.
  return { ...cluster, cluster: stopped || stoppedAfterwards ? 'stopped' : 'running', replication }
}

// Strict parsing starts at any of these, even one that is out of place. Errors count too, because they may invalidate
// the rest.
const firstHeading =
  /^(?:Failed (?:Resource )?Actions:|PCSD Status:|Daemon Status:|Error: .*|HA is not enabled\.|Database Replication Status:|Database is currently .*|(?:Database|DB) service .*|Replication (?:to slave|from master):)$/

const laterError = 'Error: error running crm_mon, is pacemaker running?'

/** Accepts the message of pcs up to 0.10.3, and the later one that is followed by a reason. */
function readStopped(reader: ConsoleTranscript): boolean {
  if (reader.takes('Error: cluster is not currently running on this node')) return true
  if (!reader.takes(laterError)) return false
  while (reader.next?.indented && reader.match(/^(?:crm_mon|error): /));
  // Cluster status after this error would contradict it.
  if (reader.next && reader.next.text !== 'Database Replication Status:')
    reader.reject(`expected a heading of ha_status, not ${quoted(laterError)}`)
  return true
}

/** The output of pcs from its first known heading on; undefined if there is none. */
function readCluster(reader: ConsoleTranscript): Pick<HaStatus, 'pcsd' | 'daemons' | 'failedActions'> | undefined {
  const failedActions = reader.match(/^Failed (?:Resource )?Actions:$/) ? readFailedActions(reader) : undefined
  if (failedActions) skipOtherLists(reader)
  const pcsd = reader.takes('PCSD Status:') ? readMap(reader, pcsdLine, 'a node and its state') : undefined
  if (!reader.takes('Daemon Status:'))
    return (failedActions ?? pcsd) ? reader.refuse(pcsd ? 'Daemon Status:' : 'PCSD Status:') : undefined
  return {
    pcsd: pcsd ?? {},
    daemons: readMap(reader, daemonLine, 'a daemon and its state'),
    failedActions: failedActions ?? [],
  }
}

// pcs 0.9 adds a node's address in brackets if it differs from the name. A daemon's state contains a slash, which
// reveals a missing `Daemon Status:` heading.
const pcsdLine = /^(\S+(?: \(\S+\))?): (\p{L}[\p{L} '-]*)$/u
const daemonLine = /^(\S+): ([a-z-]+\/[a-z-]+)$/

function readMap(reader: ConsoleTranscript, pattern: RegExp, what: string): Record<string, string> {
  const map = new Map<string, string>()
  do {
    const [, key = '', value = ''] = reader.expect(pattern, what)
    if (map.has(key)) reader.reject(`${key} is listed twice`)
    map.set(key, value)
  } while (reader.next && !isHeading(reader.next.text))
  return Object.fromEntries(map)
}

function isHeading(text: string): boolean {
  return firstHeading.test(text) || otherList.test(text)
}

// pacemaker 1.1: `* OPERATION on NODE 'REASON' (RC): call=N, status=complete, exitreason='…',` and a second line
// `last-rc-change=…`, the latter not always.
// pacemaker 2.1: the same in one line, with the status in quotes, each part after it optional.
const failedAction =
  /^\* (unknown operation|\S+) on (\S+) '([^']*)' \((-?\d+)\): call=(?:-?\d+|unknown), status='?[A-Za-z][\w ]*'?(?:, exitreason='.*?')?(?:, last-rc-change='[^']*')?(?:, queued=[^,]*ms)?(?:, exec=[^,]*ms)?(,)?$/
const failedActionTimes = /^last-rc-change='[^']*'(?:, queued=[^,]*ms)?(?:, exec=[^,]*ms)?$/

function readFailedActions(reader: ConsoleTranscript): FailedAction[] {
  const actions: FailedAction[] = []
  do {
    const sentence = reader.match(failedActionSentence)
    if (sentence) {
      actions.push(actionIn(sentence))
      continue
    }
    const [, operation = '', node = '', reason = '', rc, goesOn] = reader.expect(failedAction, 'a failed action')
    if (goesOn) reader.expect(failedActionTimes, 'the rest of the failed action')
    actions.push({ operation, node, reason, rc: Number(rc) })
  } while (reader.next?.text.startsWith('*'))
  return actions
}

/** The action that a line begins with, in either form, whatever follows it. */
export function failedActionIn(line: string): FailedAction | undefined {
  const sentence = failedActionSentence.exec(line)
  if (sentence) return actionIn(sentence)
  const [, operation, node = '', reason = '', rc] =
    /^\W*(unknown operation|\S+) on (\S+) '([^']*)' \((-?\d+)\)/i.exec(line) ?? []
  return operation === undefined ? undefined : { operation, node, reason, rc: Number(rc) }
}

// pacemaker since 2.1.2, without `--full`:
// `* db 20s-interval monitor on NODE returned 'not running' at TIME after 8ms`,
// and `… could not be executed (Timed Out: REASON) at TIME`.
const failedActionSentence =
  /^\* (\S+|unknown resource) (?:(\w[\w.]*)-interval )?(\S+|unknown action) on (\S+) (?:returned '([^']*)'|could not be executed \(([^:)]+))/

function actionIn([
  ,
  resource,
  interval = '',
  action,
  node = '',
  returned,
  failure = '',
]: RegExpExecArray): FailedAction {
  const name = action === 'probe' ? 'monitor' : action
  return {
    operation: `${resource}_${name}_${intervalMs(interval)}`,
    node,
    reason: returned ?? failure,
    rc: returned === undefined ? null : (returnCodes[returned.toLowerCase()] ?? null),
  }
}

/** `20s`, `1m30s`, `2.500s`, `500ms` */
function intervalMs(text: string): number {
  const units: Record<string, number> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }
  return [...text.matchAll(/([\d.]+)(ms|[smhd])/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (units[unit] ?? 0),
    0,
  )
}

/** The unambiguous OCF return codes, by Pacemaker's text for them. */
const returnCodes: Record<string, number> = {
  ok: 0,
  error: 1,
  'error occurred': 1,
  'invalid parameter': 2,
  'insufficient privileges': 4,
  'not installed': 5,
  'not configured': 6,
  'not running': 7,
  promoted: 8,
}

/** Irrelevant lists that crm_mon and pcs print between the failed actions and PCSD Status. */
const otherList =
  /^(?:Failed Fencing Actions|Pending Fencing Actions|Fencing History|Negative Location Constraints|Tickets):$/

function skipOtherLists(reader: ConsoleTranscript): void {
  while (reader.match(otherList)) {
    while (reader.next?.indented && !isHeading(reader.next.text)) reader.take('an entry')
  }
}

function readReplication(reader: ConsoleTranscript, check: (role: Replication['role']) => void): Replication {
  if (reader.match(/^(?:Database|DB) service not currently running\.$/)) {
    check('down')
    return { role: 'down', peer: null, toStandby: [], replayLocation: null }
  }
  const [, direction, name = '', address = ''] = reader.expect(roleLine, 'the role of the database')
  const role = direction?.startsWith('master') ? 'master' : 'slave'
  check(role)
  const toStandby = readToStandby(reader)
  return { role, peer: { name, address }, toStandby, replayLocation: readFromMaster(reader, role) }
}

const roleLine =
  /^Database is currently the replication (master - Replicating to|slave - Replicating from) (\S+) \(([^\s()]+)\)$/

const standbyColumns = ['client_addr', 'backend_start', 'state', 'write_lag', 'flush_lag', 'replay_lag']

function readToStandby(reader: ConsoleTranscript): Standby[] {
  reader.expectText('Replication to slave:')
  const columns = readCells(reader, 'the columns of Replication to slave')
  if (columns.join() !== standbyColumns.join())
    reader.reject(`expected the columns ${standbyColumns.join(', ')}, not ${columns.join(', ')}`)
  const rows: Standby[] = []
  while (reader.next && !rowCount.test(reader.next.text)) rows.push(readStandby(reader))
  expectRows(reader, rows.length)
  return rows
}

function readStandby(reader: ConsoleTranscript): Standby {
  const [clientAddr = '', backendStart = '', state = '', ...lags] = readCells(reader, 'a standby or the number of rows')
  if (isIP(clientAddr) === 0) reader.reject(`client_addr ${JSON.stringify(clientAddr)} is not an address`)
  if (!/^\d{4,}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?[+-]\d\d(?::?\d\d)*$/.test(backendStart))
    reader.reject(`backend_start ${JSON.stringify(backendStart)} is not a time`)
  if (!/^[a-z]+$/.test(state)) reader.reject(`state ${JSON.stringify(state)} is not a state`)
  const [writeLag = null, flushLag = null, replayLag = null] = lags.map(text => lagIn(reader, text))
  return { clientAddr, backendStart, state, writeLag, flushLag, replayLag }
}

function lagIn(reader: ConsoleTranscript, text: string): Lag {
  const lag = lagOf(text)
  return lag === undefined
    ? reader.reject(`a lag of ${JSON.stringify(text)} is neither a byte count nor a duration`)
    : lag
}

/** Undefined if the cell is neither empty, a byte count nor a duration. */
export function lagOf(text: string): Lag | undefined {
  if (text === '' || text === 'NULL') return null
  if (interval.test(text)) return text
  return /^\d+$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : undefined
}

/** As psql prints it: `00:00:00.001873`, `1 day 02:03:04` */
const interval = /^(?:\d+ days? )?-?\d\d+:\d\d:\d\d(?:\.\d+)?$/

function readFromMaster(reader: ConsoleTranscript, role: Replication['role']): string | null {
  reader.expectText('Replication from master:')
  // PostgreSQL 10 renamed it.
  reader.expect(/^pg_last_(?:xlog_replay_location|wal_replay_lsn)$/, 'pg_last_wal_replay_lsn')
  const location = reader.match(/^[0-9A-F]{1,8}\/[0-9A-F]{1,8}$/i)?.[0] ?? null
  // A blank line is also a row. Recordings of a master may lack it, but on a slave a missing line could be a missing
  // location.
  if (location === null && role === 'slave' && !reader.next?.afterBlank) reader.refuse('a location')
  expectRows(reader, 1)
  return location
}

const rowCount = /^\(\d+ rows?\)$/

function expectRows(reader: ConsoleTranscript, rows: number): void {
  const [said] = reader.expect(rowCount, 'the number of rows')
  const counted = rows === 1 ? '(1 row)' : `(${rows} rows)`
  if (said !== counted) reader.reject(`${said} does not match the rows above it: expected ${counted}`)
}

/**
 * The cells of a row. A narrow terminal wraps rows before a bar, so a line that starts with one continues an incomplete
 * row.
 */
function readCells(reader: ConsoleTranscript, expected: string): string[] {
  const text = reader.take(expected)
  // With psql's full border there is a bar at both ends.
  const cells = text.startsWith('|') && text.endsWith('|') ? split(text.slice(1, -1)) : split(text)
  while (cells.length < standbyColumns.length && reader.next?.text.startsWith('|'))
    cells.push(...split(reader.take(expected).slice(1)))
  if (cells.length !== standbyColumns.length)
    reader.reject(`expected ${expected} (${standbyColumns.length} cells), not ${cells.length} cells: ${quoted(text)}`)
  return cells
}

function split(row: string): string[] {
  return row.split('|').map(cell => cell.trim())
}
