// Finds the anomalies in the history of one register, in O(n log n) and without a search. One operation precedes
// another only if it was answered before the other was sent.
import { registerOps } from '../../workload/register-ops.ts'
import { countBelow } from '../analysis/sorted.ts'
import { firstProof, storedBy, type RegisterOperation, type Version } from './operations.ts'

export interface Anomaly {
  kind: 'stale' | 'lost' | 'invented' | 'refused' | 'early' | 'unordered'
  /** the operation that made the history wrong */
  last: RegisterOperation
  /** the few operations that prove it, with `last` */
  proof: (RegisterOperation | undefined)[]
}

/** Reads that returned a value although a later write had already been acknowledged. */
export function staleReads(versions: Version[]): Anomaly[] {
  const acknowledged = versions.flatMap(({ write }) => (write?.outcome === 'ok' ? write : []))
  const newestBefore = highestBefore(
    acknowledged,
    write => write.completed,
    write => write.invoked,
  )
  return versions.flatMap((version): Anomaly[] => {
    const stored = storedBy(version)
    return version.reads
      .filter(read => stored < (newestBefore(read.invoked)?.invoked ?? -Infinity))
      .map(read => ({ kind: 'stale', last: read, proof: [originOf(version), newestBefore(read.invoked), read] }))
  })
}

/**
 * Final reads that returned an older value than a client had read before. Only each node's last one counts: until
 * then, an old value may be replication lag.
 */
export function lostReads(versions: Version[]): Anomaly[] {
  const isFinal = ({ f }: RegisterOperation): boolean => f === registerOps.finalGet
  const finals = versions
    .filter(({ reads }) => reads.some(isFinal))
    .flatMap(version => version.reads.filter(isFinal).map(read => ({ version, read })))
    .sort((a, b) => a.read.invoked - b.read.invoked)
  const lastAtNode = new Map(finals.map(final => [final.read.node, final]))
  const seen = versions.flatMap(({ write, reads }) => {
    const first = firstProof({ write: undefined, value: null, reads })
    return write && first ? { write, first } : []
  })
  const newestBefore = highestBefore(
    seen,
    ({ first }) => first.completed,
    ({ write }) => write.invoked,
  )
  return [...lastAtNode.values()].flatMap(({ version, read }): Anomaly[] => {
    const newer = newestBefore(read.invoked)
    return newer && storedBy(version) < newer.write.invoked
      ? [{ kind: 'lost', last: read, proof: [originOf(version), newer.write, newer.first, read] }]
      : []
  })
}

/** Reads of a value that was never written, that was refused, or that was written only afterwards. */
export function impossibleReads(versions: Version[]): Anomaly[] {
  return versions.flatMap(({ write, value, reads }): Anomaly[] => {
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
  const zones = versions
    .flatMap(version => {
      let last = version.write
      for (const read of version.reads) if (!last || read.invoked > last.invoked) last = read
      const from = storedBy(version)
      return last && from < Infinity ? { version, from, last } : []
    })
    .sort((a, b) => a.from - b.from)
  const latestBefore = highestBefore(
    zones,
    ({ from }) => from,
    ({ last }) => last.invoked,
  )
  return zones.flatMap(({ version, from, last }, index): Anomaly[] => {
    const other = latestBefore(last.invoked, index)
    if (!other || other.last.invoked <= from) return []
    const proof = [originOf(other.version), firstProof(version), last, other.last]
    return [{ kind: 'unordered', last: other.last.invoked > last.invoked ? other.last : last, proof }]
  })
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
