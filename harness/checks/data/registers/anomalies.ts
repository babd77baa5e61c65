// Finds the anomalies in the history of one register, in O(n log n) and without a search. One operation precedes
// another only if it was answered before the other was sent.
import { registerOps } from '../../../workload/register-ops.ts'
import { countBelow } from '../../analysis/sorted.ts'
import { firstProof, type RegisterOperation, type Version } from './operations.ts'

export interface Anomaly {
  kind: 'stale' | 'lost' | 'invented' | 'refused' | 'early' | 'unordered'
  /** the operation that made the history wrong */
  last: RegisterOperation
  /** of a stale or lost value: the newer write that `last` did not see */
  missed?: RegisterOperation
  /** the few operations that prove it, with `last` */
  proof: (RegisterOperation | undefined)[]
}

type ReadAndWritten = Record<'write' | 'firstRead', RegisterOperation>

/** Reads that returned a value although a later write had already been acknowledged. */
export function staleReads(versions: Version[]): Anomaly[] {
  const acknowledged: RegisterOperation[] = []
  for (const { write } of versions) if (write?.outcome === 'ok') acknowledged.push(write)
  const newestBefore = highestBefore(
    acknowledged,
    write => write.completed,
    write => write.invoked,
  )
  const isStale = (read: RegisterOperation | undefined, stored: number): boolean =>
    read !== undefined && stored < (newestBefore(read.invoked)?.invoked ?? -Infinity)
  return versions
    // If any read of a version is stale, its last one is.
    .filter(({ lastRead, storedBy }) => isStale(lastRead, storedBy))
    .flatMap(version =>
      version.reads
        .filter(read => isStale(read, version.storedBy))
        .map((read): Anomaly => {
          const missed = newestBefore(read.invoked)
          return { kind: 'stale', last: read, missed, proof: [originOf(version), missed, read] }
        }),
    )
}

/**
 * Final reads that returned an older value than a client had read before. Only each node's last one counts: until
 * then, an old value may be replication lag.
 */
export function lostReads(versions: Version[]): Anomaly[] {
  const newestBefore = highestBefore(
    versions.filter((version): version is Version & ReadAndWritten => !!version.write && !!version.firstRead),
    ({ firstRead }) => firstRead.completed,
    ({ write }) => write.invoked,
  )
  return lastFinalReads(versions).flatMap(({ version, read }): Anomaly[] => {
    const newer = newestBefore(read.invoked)
    return newer && version.storedBy < newer.write.invoked
      ? [
          {
            kind: 'lost',
            last: read,
            missed: newer.write,
            proof: [originOf(version), newer.write, newer.firstRead, read],
          },
        ]
      : []
  })
}

/** The stored versions that a later read missed by returning an older one, and that no node returns in the end. */
export function lostVersions(versions: Version[], currentReads: 'all' | 'final'): Version[] {
  const finals = lastFinalReads(versions)
  const reads =
    currentReads === 'final' ? finals : versions.flatMap(version => version.reads.map(read => ({ version, read })))
  const oldestAfter = highestBefore(
    reads,
    ({ read }) => -read.invoked,
    ({ version }) => -version.storedBy,
  )
  return versions.filter(version => {
    const oldest = oldestAfter(-version.storedBy)
    const isMissed = version.write && oldest && oldest.version.storedBy < version.write.invoked
    return isMissed && !finals.some(final => final.version === version)
  })
}

/** Reads of a value that was never written, that was refused, or that was written only afterwards. */
export function impossibleReads(versions: Version[]): Anomaly[] {
  const suspect = ({ write, firstRead }: Version): boolean =>
    firstRead !== undefined && (!write || write.outcome === 'fail' || firstRead.completed < write.invoked)
  return versions.filter(suspect).flatMap(({ write, value, reads }): Anomaly[] => {
    if (!write) return value === null ? [] : reads.map(read => ({ kind: 'invented', last: read, proof: [read] }))
    const kind = write.outcome === 'fail' ? 'refused' : 'early'
    return reads
      .filter(read => kind === 'refused' || read.completed < write.invoked)
      .map(read => ({ kind, last: read, proof: [write, read] }))
  })
}

/**
 * Pairs of versions of which each must come before the other. A version's zone runs from the first answer to the last
 * request among its operations. Without impossible reads, a register is linearizable exactly if there is no such pair
 * (Gibbons and Korach, "Testing Shared Memories", 1997; Golab, Li and Shah, "Analyzing Consistency Properties for Fun
 * and Profit", 2011).
 */
export function unorderedVersions(versions: Version[]): Anomaly[] {
  const zones: { version: Version; from: number; to: number; last: RegisterOperation }[] = []
  for (const version of versions) {
    const { write, lastRead, storedBy: from } = version
    const last = write && !(lastRead && lastRead.invoked > write.invoked) ? write : lastRead
    if (last && from < Infinity) zones.push({ version, from, to: last.invoked, last })
  }
  zones.sort((a, b) => a.from - b.from)
  const latestBefore = highestBefore(
    zones,
    ({ from }) => from,
    ({ to }) => to,
  )
  const anomalies: Anomaly[] = []
  zones.forEach(({ version, from, to, last }, index) => {
    const other = latestBefore(to, index)
    if (!other || other.to <= from) return
    const proof = [originOf(other.version), firstProof(version), last, other.last]
    anomalies.push({ kind: 'unordered', last: other.to > to ? other.last : last, proof })
  })
  return anomalies
}

/** Each node's last read after recovery. */
function lastFinalReads(versions: Version[]): { version: Version; read: RegisterOperation }[] {
  const isFinal = ({ f }: RegisterOperation): boolean => f === registerOps.finalGet
  const finals = versions
    .filter(({ reads }) => reads.some(isFinal))
    .flatMap(version => version.reads.filter(isFinal).map(read => ({ version, read })))
    .sort((a, b) => a.read.invoked - b.read.invoked)
  return [...new Map(finals.map(final => [final.read.node, final])).values()]
}

/** What proves that the version was stored. The empty register needs no proof. */
function originOf(version: Version): RegisterOperation | undefined {
  return version.value === null ? undefined : firstProof(version)
}

/**
 * Returns a function that finds the item of the highest rank among those whose time is before `t`. With `among`, it
 * considers only that many of the earliest items.
 */
function highestBefore<T>(
  items: T[],
  timeOf: (item: T) => number,
  rankOf: (item: T) => number,
): (t: number, among?: number) => T | undefined {
  const sorted = items.toSorted((a, b) => timeOf(a) - timeOf(b))
  const times = sorted.map(timeOf)
  let best: T | undefined
  const highest = sorted.map(item => (best = best === undefined || rankOf(item) > rankOf(best) ? item : best))
  return (t, among = Infinity) => highest[Math.min(among, countBelow(times, t)) - 1]
}
