// Derives the outage and the data loss from a client's writes, each with the error that its sampling causes.
import { promptMs } from '../../harness/checks/analysis/interruptions.ts'
import type { History } from '../../harness/history/history.ts'

export interface Attempt {
  record: string
  ok: boolean
  /** when it ended */
  atMs: number
  /** Set if the client tries the nodes in turn. On an acknowledgement, it means that no other node takes writes. */
  node?: string | undefined
}

export interface Figure {
  ms: number
  errorMs: number
}

/** Clients write at different rates, so a loss is compared as the time from the first lost record to the last. */
export interface Loss extends Figure {
  records: number
}

/** The longest time without an acknowledgement between `fromMs` and `toMs`, less the client's own pace. */
export function outageOf(
  attempts: Attempt[],
  { fromMs, toMs, faulted }: { fromMs: number; toMs: number; faulted: string },
): Figure {
  const acknowledged = timesOf(attempts.filter(({ ok, atMs }) => ok && atMs < toMs))
  const paceMs = medianGapMs(acknowledged)
  const [longest] = acknowledged
    .map((from, index) => ({ from, to: acknowledged[index + 1] ?? toMs }))
    .filter(({ to }) => to > fromMs)
    .sort((a, b) => b.to - b.from - (a.to - a.from))
  if (!longest) throw new Error('the independent client had no write acknowledged')
  const { from, to } = longest
  // The service returned at some time after the last failed attempt began. A write that waits ends when it returns.
  // A failure on the faulted node does not show that the others were still down, nor does one on a read-only standby.
  const primary = attempts.find(({ ok, atMs }) => ok && atMs === to)?.node
  const showsOutage = ({ node }: Attempt): boolean => (primary === undefined ? node !== faulted : node === primary)
  const failures = attempts.filter(({ atMs }) => atMs > from && atMs < to)
  const lastFailureBegan = failures[failures.findLastIndex(showsOutage) - 1]?.atMs ?? from
  const endErrorMs = failures.length === 0 ? paceMs : to - lastFailureBegan
  const others = attempts.filter(({ ok, atMs, node }) => !ok && atMs < toMs && node !== faulted)
  const partialMs = lastInSeries(to, timesOf(others), acknowledged) - to
  const ms = Math.max(0, to - from - paceMs) + partialMs / 2
  const errorMs = paceMs + endErrorMs + partialMs / 2
  // Haywire counts a write as served if it has waited only briefly, and then reports no outage.
  const mayBeServed = failures.length === 0 && ms - errorMs <= promptMs
  return { ms, errorMs: mayBeServed ? Math.max(ms, errorMs) : errorMs }
}

/** The interval of Haywire's command probes. */
const probeEveryMs = 1000
/** If half of the connections fail, this many succeed in a row only once in a thousand times. */
const beyondChance = 10

/**
 * A proxy may alternate between the old and the new primary, and chance decides which client gets the old one. So
 * Haywire's outage may end at any later failure, until too many writes in a row succeed for that.
 */
function lastInSeries(start: number, failures: number[], acknowledged: number[]): number {
  const continues = (last: number, next: number): boolean =>
    next - last <= probeEveryMs || acknowledged.filter(atMs => atMs >= last && atMs < next).length < beyondChance
  return failures.reduce((last, atMs) => (atMs > last && continues(last, atMs) ? atMs : last), start)
}

/** Haywire's writes end before its probes do. If an outage lasts beyond them, it reports only its length so far. */
export function watchedUntil(history: History): number | undefined {
  const lastWrite = history.findLast(event => event.type === 'op' && event.f === 'write')
  return (lastWrite ?? history.findLast(({ type }) => type === 'sample'))?.t
}

/** Each end of the loss is known to one interval between writes. */
export function lossOf(attempts: Attempt[], isLost: (record: string) => boolean): Loss {
  const acknowledged = attempts.filter(({ ok }) => ok)
  const lost = timesOf(acknowledged.filter(({ record }) => isLost(record)))
  return {
    records: lost.length,
    ms: (lost.at(-1) ?? 0) - (lost[0] ?? 0),
    errorMs: 2 * Math.max(medianGapMs(timesOf(acknowledged)), lost.length > 2 ? medianGapMs(lost) : 0),
  }
}

function timesOf(attempts: Attempt[]): number[] {
  return attempts.map(({ atMs }) => atMs).sort((a, b) => a - b)
}

function medianGapMs(times: number[]): number {
  const gaps = times.slice(1).map((atMs, index) => atMs - (times[index] ?? atMs))
  return gaps.sort((a, b) => a - b)[(gaps.length - 1) >> 1] ?? 0
}
