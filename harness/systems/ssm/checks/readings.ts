// What the probes of an SSM cluster report, as far as its checks rely on it; anything else is not understood and counts as
// not seen.
import type { ScenarioView } from '../../../check.ts'
import { readAnswer, readClaim, textOrNull, type EndpointAnswer, type Claim } from '../../../checks/analysis/answers.ts'
import { isRecord, nodesOf, memoized, readingsOf, sourcesOf, type Readings } from '../../../checks/analysis/evidence.ts'
import { primariesBy, holdsOr, type PrimaryProbe } from '../../../checks/analysis/primaries.ts'
import { heldBy, recordsOf, type RoleSamples } from '../../../checks/analysis/roles.ts'

/** What each probe may leave out, in ms: some ten of its periods, so that one slow look is no gap. */
export const gapMs = {
  'vip-https': 2000,
  'vip-arp': 5000,
  'own-tcp': 2500,
  sql: 2500,
  gui: 15_000,
  console: 60_000,
} as const

/** Who serves clients is also seen at each server's own address: the web application is where the VIP is. */
const asked: PrimaryProbe = {
  probe: 'own-tcp',
  gapMs: gapMs['own-tcp'],
  says: value => value.connected,
  silenceSaysNo: true,
}

export const activeServers = primariesBy({ recorded: holdsOr(heldEarlier), asked })
/** Clients follow the VIP; the database of a server that takes over is primary before it has that. */
export const vipOwners = primariesBy({ recorded: ({ vip }) => vip, asked })

/** Which servers had nothing of the cluster, by their own records. */
export function stoppedServers(view: ScenarioView): RoleSamples {
  return heldBy(recordsOf(view, readFlight).records, ({ vip, role }) => !vip && role === 'down')
}

/** What each server's database said. */
export const databasesOf = memoized((view): (Readings<Sql> & { node: string })[] =>
  nodesOf(view).map(node => ({ node, ...readingsOf(view, { probe: 'sql', node }, readSql) })),
)

/** What each server's console said. */
export const consolesOf = memoized((view): (Readings<ConsoleClaim> & { node: string })[] =>
  nodesOf(view).map(node => ({ node, ...readingsOf(view, { probe: 'console', node }, readConsole) })),
)

/** What the page High Availability Status said. */
export const haPagesOf = memoized((view): Readings<HaPageClaim> => readingsOf(view, { probe: 'gui' }, readHaPage))

/** Answers at the VIP, from each place that asked. */
export const vipAnswersOf = memoized((view): (Readings<EndpointAnswer> & { from: string })[] =>
  sourcesOf(view, 'vip-https', 'from').map(from => ({
    from,
    ...readingsOf(view, { probe: 'vip-https', from }, readAnswer),
  })),
)

/** Who claimed the VIP on the clients' wire. */
export const vipClaimsOf = memoized((view): Readings<Claim> => readingsOf(view, { probe: 'vip-arp' }, readClaim))

export interface Flight {
  vip: boolean
  role: 'primary' | 'standby' | 'down'
  /** of the database's last answer, by which its role is told */
  databaseAgeMs: number
}

export function readFlight(value: unknown): Flight | undefined {
  if (!isRecord(value) || typeof value.vip !== 'boolean') return undefined
  const { vip, role, databaseAgeMs } = value
  return role === 'primary' || role === 'standby' || role === 'down'
    ? { vip, role, databaseAgeMs: typeof databaseAgeMs === 'number' ? databaseAgeMs : 0 }
    : undefined
}

/** As `on-node/flight-look.py` decides it. */
function heldEarlier(value: unknown): boolean | null | undefined {
  const flight = readFlight(value)
  if (!flight) return undefined
  if (flight.vip || flight.role !== 'primary') return flight.vip
  return flight.databaseAgeMs > 200 ? null : true
}

export interface Sql {
  inRecovery: boolean
  /** of the WAL that is written there, or received; null where there is none */
  timeline: number | null
  /** how far the WAL is written there, or replayed, in bytes; null where that is not known */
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
 * As PostgreSQL prints it, `16/B374D848`: two halves in hexadecimal
 * (https://www.postgresql.org/docs/15/datatype-pg-lsn.html).
 */
function readLsn(value: unknown): bigint | null {
  const [, high, low] = /^([0-9A-F]{1,8})\/([0-9A-F]{1,8})$/.exec(textOrNull(value) ?? '') ?? []
  return high === undefined || low === undefined ? null : (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`)
}

export function streaming({ senders }: Sql): boolean {
  return senders.some(sender => sender.state === 'streaming')
}

/** Whether commits wait for a standby that streams. */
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
}

export function readHaPage(value: unknown): HaPageClaim | undefined {
  if (!isRecord(value) || (value.cluster !== 'Normal' && value.cluster !== 'Degraded') || !isRecord(value.active))
    return undefined
  return { cluster: value.cluster, active: textOrNull(value.active.node) }
}

export interface ConsoleClaim {
  role: 'master' | 'slave' | 'down' | null
  /** the peer that the role line names: `Replicating from …` */
  peer: string | null
  streaming: boolean
}

export function readConsole(value: unknown): ConsoleClaim | undefined {
  if (!isRecord(value) || typeof value.cluster !== 'string') return undefined
  const { replication } = value
  if (replication === null) return { role: null, peer: null, streaming: false }
  if (!isRecord(replication) || !Array.isArray(replication.toStandby)) return undefined
  const { role, peer } = replication
  if (role !== 'master' && role !== 'slave' && role !== 'down') return undefined
  const rows: unknown[] = replication.toStandby
  return {
    role,
    peer: isRecord(peer) ? textOrNull(peer.name) : null,
    streaming: rows.some(row => isRecord(row) && row.state === 'streaming'),
  }
}
