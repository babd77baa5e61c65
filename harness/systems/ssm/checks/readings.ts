// Parses the samples of SSM's probes for the checks. A sample in any other form counts as missing.
import type { ScenarioView } from '../../../check.ts'
import { readAnswer, readClaim, textOrNull, type EndpointAnswer, type Claim } from '../../../checks/analysis/answers.ts'
import {
  isRecord,
  nodesOf,
  memoized,
  readingsOf,
  sourcesOf,
  type ProbeReading,
  type Readings,
  type SampleSource,
} from '../../../checks/analysis/evidence.ts'
import { primariesBy, holdsOr, type PrimaryProbe } from '../../../checks/analysis/primaries.ts'
import { roleSamplesOf, recordsOf, type RoleSamples } from '../../../checks/analysis/roles.ts'
import { isUnread } from '../facts/values.ts'

/** The longest gap allowed in each probe's samples: about ten periods, so that one slow sample is not a gap. */
export const gapMs = {
  'vip-https': 2000,
  'vip-arp': 5000,
  'own-tcp': 2500,
  sql: 2500,
  gui: 15_000,
  console: 60_000,
} as const

/** The web application runs with the VIP, so each server's own address also shows which server is active. */
const asked: PrimaryProbe = {
  probe: 'own-tcp',
  gapMs: gapMs['own-tcp'],
  says: value => value.connected,
  silenceSaysNo: true,
}

export const activeServers = primariesBy({ recorded: holdsOr(heldEarlier), asked })
/** Which server has the VIP. During a takeover, the database is promoted before the VIP moves. */
export const vipOwners = primariesBy({ recorded: ({ vip }) => vip, asked })

/** When each server had neither the VIP nor a running database, according to its flight record. */
export function stoppedServers(view: ScenarioView): RoleSamples {
  return roleSamplesOf(recordsOf(view, readFlight).records, ({ vip, role }) => !vip && role === 'down')
}

/** The samples of each server's database. */
export const databasesOf = memoized((view): (Readings<Sql> & { node: string })[] =>
  nodesOf(view).map(node => ({ node, ...readingsOf(view, { probe: 'sql', node }, readSql) })),
)

/** The samples of each server's console, without those whose role is unreadable. */
export const consolesOf = memoized((view): (Readings<ConsoleClaim> & { node: string })[] =>
  nodesOf(view).map(node => ({
    node,
    ...readableOf(view, { probe: 'console', node }, readConsole, ({ replication }) =>
      isRecord(replication) ? replication.role : replication,
    ),
  })),
)

/** The samples of the High Availability Status page, without those whose state is unreadable. */
export const haPagesOf = memoized((view): Readings<HaPageClaim> =>
  readableOf(view, { probe: 'gui' }, readHaPage, ({ cluster }) => cluster),
)

/** A sample whose main fact is unreadable is neither an answer nor a refusal, so it leaves a gap. */
function readableOf<T>(
  view: ScenarioView,
  source: SampleSource,
  read: (value: unknown) => T | undefined,
  mainFact: (value: Record<string, unknown>) => unknown,
): Readings<T> {
  const orNull = (value: unknown): T | null | undefined =>
    isRecord(value) && isUnread(mainFact(value)) ? null : read(value)
  const { readings, odd } = readingsOf(view, source, orNull)
  return { readings: readings.filter((reading): reading is ProbeReading<T> => reading.value !== null), odd }
}

/** Why that page has no samples, if the target ruled it out before the first fault. */
export function whyNoHaPages(view: ScenarioView): string | undefined {
  const { unwatched = {} } = view.begin ?? {}
  return unwatched['ha-page.cluster'] ?? (haPagesOf(view).readings.length === 0 ? unwatched['ha-page'] : undefined)
}

/** The HTTPS responses at the VIP, per probe location. */
export const vipAnswersOf = memoized((view): (Readings<EndpointAnswer> & { from: string })[] =>
  sourcesOf(view, 'vip-https', 'from').map(from => ({
    from,
    ...readingsOf(view, { probe: 'vip-https', from }, readAnswer),
  })),
)

/** The ARP claims for the VIP on the public network. SSM announces by gratuitous ARP, so a request is none. */
export const vipClaimsOf = memoized((view): Readings<Claim> => {
  const { readings, odd } = readingsOf(view, { probe: 'vip-arp' }, readClaim)
  return { readings: readings.filter(({ value }) => value?.kind !== 'request'), odd }
})

export interface Flight {
  vip: boolean
  role: 'primary' | 'standby' | 'down'
  /** The age of the database's last answer, which `role` is based on. */
  databaseAgeMs: number
}

export function readFlight(value: unknown): Flight | undefined {
  if (!isRecord(value) || typeof value.vip !== 'boolean') return undefined
  const { vip, role, databaseAgeMs } = value
  return role === 'primary' || role === 'standby' || role === 'down'
    ? { vip, role, databaseAgeMs: typeof databaseAgeMs === 'number' ? databaseAgeMs : 0 }
    : undefined
}

/** Applies the rule of `on-node/flight-look.py` to older samples that do not include its result. */
function heldEarlier(value: unknown): boolean | null | undefined {
  const flight = readFlight(value)
  if (!flight) return undefined
  if (flight.vip || flight.role !== 'primary') return flight.vip
  return flight.databaseAgeMs > 200 ? null : true
}

export interface Sql {
  inRecovery: boolean
  /** The timeline of the WAL that is written or received; null if there is none. */
  timeline: number | null
  /** The WAL position written or replayed, in bytes; null if unknown. */
  lsn: bigint | null
  senders: { clientAddr: string | null; state: string | null; syncState: string | null }[]
  receiver: { status: string | null; senderHost: string | null } | null
}

export function readSql(value: unknown): Sql | undefined {
  if (!isRecord(value) || typeof value.inRecovery !== 'boolean' || !Array.isArray(value.senders)) return undefined
  const senders = value.senders.map((sender: unknown) =>
    isRecord(sender)
      ? {
          clientAddr: textOrNull(sender.clientAddr),
          state: textOrNull(sender.state),
          syncState: textOrNull(sender.syncState),
        }
      : undefined,
  )
  if (senders.includes(undefined)) return undefined
  const { inRecovery, receiver, timeline } = value
  if (receiver !== null && !isRecord(receiver)) return undefined
  return {
    inRecovery,
    timeline: typeof timeline === 'number' ? timeline : null,
    lsn: readLsn(value.lsn),
    senders: senders.filter(sender => sender !== undefined),
    receiver: receiver && { status: textOrNull(receiver.status), senderHost: textOrNull(receiver.senderHost) },
  }
}

/**
 * Parses an LSN such as `16/B374D848`: two hexadecimal halves
 * (https://www.postgresql.org/docs/15/datatype-pg-lsn.html).
 */
function readLsn(value: unknown): bigint | null {
  const [, high, low] = /^([0-9A-F]{1,8})\/([0-9A-F]{1,8})$/.exec(textOrNull(value) ?? '') ?? []
  return high === undefined || low === undefined ? null : (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`)
}

export function streaming({ senders }: Sql): boolean {
  return senders.some(sender => sender.state === 'streaming')
}

/** Whether commits wait for a streaming standby, that is, whether replication is synchronous. */
export function waitedFor({ senders }: Sql): boolean {
  return senders.some(
    ({ state, syncState }) => state === 'streaming' && (syncState === 'sync' || syncState === 'quorum'),
  )
}

export function receiving({ receiver }: Sql): boolean {
  return receiver?.status === 'streaming'
}

export interface HaPageClaim {
  cluster: 'Normal' | 'Degraded'
  active: string | null
  /** Why `active` says nothing: it is unreadable, or not checked. */
  unread?: string
}

export function readHaPage(value: unknown): HaPageClaim | undefined {
  if (!isRecord(value) || (value.cluster !== 'Normal' && value.cluster !== 'Degraded') || !isRecord(value.active))
    return undefined
  const { node } = value.active
  return { cluster: value.cluster, active: nameOrNull(node), ...(isUnread(node) && { unread: String(node) }) }
}

/** A page whose state is unreadable has loaded all the same. */
export function loadedPage(value: unknown): object | undefined {
  return isRecord(value) && isUnread(value.cluster) ? value : readHaPage(value)
}

export interface ConsoleClaim {
  role: 'master' | 'slave' | 'down' | null
  /** The peer named in the role line: `Replicating from …`. */
  peer: string | null
  streaming: boolean
  /** Why a master's `streaming` or a slave's `peer` says nothing: it is unreadable, or not checked. */
  unread?: string
}

export function readConsole(value: unknown): ConsoleClaim | undefined {
  if (!isRecord(value) || typeof value.cluster !== 'string') return undefined
  const { replication } = value
  if (replication === null) return { role: null, peer: null, streaming: false }
  if (!isRecord(replication)) return undefined
  const { role, peer, toStandby } = replication
  if (role !== 'master' && role !== 'slave' && role !== 'down') return undefined
  if (!Array.isArray(toStandby) && !isUnread(toStandby)) return undefined
  const states: unknown[] = Array.isArray(toStandby) ? toStandby.map(row => isRecord(row) && row.state) : [toStandby]
  const streaming = states.includes('streaming')
  const needed = role === 'slave' ? [isRecord(peer) ? peer.name : peer] : streaming ? [] : states
  const unread = needed.find(isUnread)
  return {
    role,
    peer: isRecord(peer) ? nameOrNull(peer.name) : null,
    streaming,
    ...(typeof unread === 'string' && { unread }),
  }
}

function nameOrNull(value: unknown): string | null {
  return isUnread(value) ? null : textOrNull(value)
}
