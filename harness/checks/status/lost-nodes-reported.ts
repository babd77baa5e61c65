// No status page or command keeps showing a lost node as working.
import { unknown, type Check, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { evidenceOf, type ProbeReading } from '../analysis/evidence.ts'
import { ended, describeFault, struckAt, type FaultTimeline } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from '../analysis/findings.ts'
import { isDown, lossesOf } from '../analysis/losses.ts'
import { classify, confirmedBad, runsOf, takenIn, type Sample } from '../analysis/samples.ts'
import { atTime, limitOf, isStated, missingLimit, type AppliedLimit } from '../analysis/format.ts'
import { limitName } from '../../target/limit-names.ts'
import { hasSurvivors } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

/** A loss of this length must have a sample: status is polled every few seconds, and a poll may be slow. */
const sampleDueMs = 30_000
/** Without a stated limit, a loss that stays unreported for this long makes the verdict unknown. */
const unnoticedMs = 20_000

export interface LossReportFacts {
  statement: string
  /** the limit for noticing a loss; default: `toldMs` */
  bound?: string
  /** the sources report only overall health, so a failure may have another cause than the lost node */
  summary?: true
  /** The sources that list the working nodes. A node's own samples do not count while it is lost. */
  tellers(view: ScenarioView): { surface: string; node?: string; readings: ProbeReading<string[]>[] }[]
}

/** What one source showed during one loss. */
interface LossReport {
  loss: FaultTimeline
  source: string
  /** bad if it showed the node as working */
  samples: Sample[]
}

export function lostNodesReported({
  statement,
  bound: limit = 'toldMs',
  summary,
  tellers: sourcesOf,
}: LossReportFacts): Check {
  return {
    name: storedId('check', 'lost-nodes-reported'),
    title: 'Lost nodes are reported',
    topic: 'status reporting',
    judges: hasSurvivors,
    statement,
    bounds: [limit],
    applies: view => limitOf(view, limit) !== undefined && lossesOf(view).length > 0,
    unwatched: view => whyTooShort(view, reportsOf(view, sourcesOf), limit),
    judge(view) {
      const appliedLimit = limitOf(view, limit)
      if (!appliedLimit) return unknown(missingLimit(limit))
      const reports = reportsOf(view, sourcesOf)
      const tooShort = whyTooShort(view, reports, limit)
      if (tooShort !== undefined) return unknown(tooShort)
      const late = reports.map(report => noticedLate(report, appliedLimit))
      const samples = reports.flatMap(report => report.samples)
      return conclude({
        broken: reports.flatMap((report, index) => (summary ? undefined : shownAgain(report)) ?? late[index] ?? []),
        missing: [
          ...unsampled(view, reports, appliedLimit),
          ...reports.flatMap(report => unconfirmed(report, appliedLimit)),
          ...(isStated(view, limit) ? [] : lossesOf(view).flatMap(loss => neverNoticed(loss, reports, limit))),
        ],
        seen: () =>
          finding(
            `${samples.length} samples during a loss; none showed the node as working after ${appliedLimit.said}`,
          ),
      })
    },
  }
}

/** Derives from any source's readings which nodes it shows as working; undefined if a reading does not say. */
export function showingAsWorking<T>(
  readings: ProbeReading<T>[],
  working: (value: T) => string[] | null | undefined,
): ProbeReading<string[]>[] {
  return readings.map(({ value, ...reading }) => {
    const nodes = value === undefined ? undefined : working(value)
    return nodes ? { ...reading, value: nodes } : reading
  })
}

function reportsOf(view: ScenarioView, sourcesOf: LossReportFacts['tellers']): LossReport[] {
  const losses = lossesOf(view)
  const isLost = (node: string | undefined, t: number): boolean =>
    losses.some(loss => loss.node === node && loss.began <= t && t <= ended(loss))
  const sources = sourcesOf(view)
  return losses.flatMap(loss =>
    sources.map(({ surface: source, node, readings }) => ({
      loss,
      source,
      samples: classify(takenIn({ from: provenAt(loss), to: ended(loss) }, readings), (working, { t }) =>
        isLost(node, t) ? null : working.includes(loss.node) ? 'shown as working' : undefined,
      ).filter(({ state }) => state !== 'missing'),
    })),
  )
}

/** A limit runs from the proof, because a power driver may be slow to act. */
function provenAt({ phases, began }: FaultTimeline): number {
  return phases.proven ?? began
}

function noticedLate({ loss, source, samples }: LossReport, limit: AppliedLimit): Finding | undefined {
  const from = provenAt(loss)
  const [first, ...more] = confirmedBad(samples).flatMap(run => run.samples.filter(({ t }) => t > from + limit.limit))
  if (!first) return undefined
  const to = (more.at(-1) ?? first).t
  return tooLate(
    { byMs: to - from - limit.limit, from, to },
    violation(
      `${loss.node} to be shown as lost within ${limit.said} of ${describeFault(loss)}`,
      `${source} still showed it as working ${atTime(first.t)}, ` +
        `${sayMs(first.t - struckAt(loss))} after the ` +
        `fault${more.length > 0 ? `, and in ${more.length} later samples` : ''}`,
      first.t,
    ),
  )
}

function unconfirmed({ loss, source, samples: [only, ...more] }: LossReport, { limit }: AppliedLimit): Finding[] {
  if (only?.state !== 'bad' || more.length > 0 || only.t <= provenAt(loss) + limit) return []
  return [finding(`${source} showed ${loss.node} as working ${atTime(only.t)}, and gave no other answer`, only.t)]
}

/** This needs no limit: nothing can be heard from a node that is down. */
function shownAgain({ loss, source, samples }: LossReport): Finding | undefined {
  const missed = runsOf(samples, 'good').find(run => run.samples.length > 1)?.samples[0]
  const again = missed && isDown(loss.effect) && confirmedBad(samples).find(({ from }) => from > missed.t)?.samples[0]
  if (!again) return undefined
  return finding(
    `${source} showed ${loss.node} as lost ${atTime(missed.t)} and as working again ${atTime(again.t)}, ` +
      `during ${describeFault(loss)}`,
    again.t,
  )
}

/** A loss that ends before anyone has noticed it, and before anyone had to, proves nothing. */
function whyTooShort(view: ScenarioView, reports: LossReport[], limit: string): string | undefined {
  const samples = reports.flatMap(({ loss, samples }) =>
    samples.map(({ t, state }) => ({ afterMs: t - struckAt(loss), state })),
  )
  if (samples.length === 0) return tooShortToSample(view)
  const dueMs = Math.min(limitOf(view, limit)?.limit ?? 0, isStated(view, limit) ? Infinity : unnoticedMs)
  const longestMs = longestLossMs(view)
  if (longestMs > dueMs + sampleDueMs || samples.some(({ afterMs, state }) => state === 'good' || afterMs > dueMs))
    return undefined
  return `the node was back before its loss had to be reported; the longest loss lasted only ${sayMs(longestMs)}`
}

/** Without a sample there is no pass. If a loss was long enough for one, the result is unknown instead: `unsampled`. */
function tooShortToSample(view: ScenarioView): string | undefined {
  const longestMs = longestLossMs(view)
  if (longestMs > sampleDueMs) return undefined
  if (lossesOf(view).length === 0) return 'no node was lost'
  return `no status was sampled while a node was lost; the longest loss lasted only ${sayMs(longestMs)}`
}

function longestLossMs(view: ScenarioView): number {
  const { last } = evidenceOf(view)
  return Math.max(0, ...lossesOf(view).map(loss => Math.min(ended(loss), last) - struckAt(loss)))
}

/** A loss that outlasts the limit needs a sample after the limit. Any other loss needs a sample at some time. */
function unsampled(view: ScenarioView, reports: LossReport[], limit: AppliedLimit): Finding[] {
  const longestMs = longestLossMs(view)
  const afterMs = longestMs > limit.limit + sampleDueMs ? limit.limit : 0
  const isSampled = reports.some(({ loss, samples }) => samples.some(({ t }) => t > struckAt(loss) + afterMs))
  if (isSampled) return []
  const when = afterMs > 0 ? `more than ${limit.said} after` : 'after'
  return [finding(`no status was sampled ${when} a node was lost; the longest loss lasted ${sayMs(longestMs)}`)]
}

function neverNoticed(loss: FaultTimeline, reports: LossReport[], limit: string): Finding[] {
  const samples = reports.flatMap(report => (report.loss === loss ? report.samples : []))
  const last = Math.max(...samples.map(({ t }) => t))
  if (last - struckAt(loss) <= unnoticedMs || samples.some(({ state }) => state === 'good')) return []
  return [
    finding(
      `${loss.node} was still shown as working ${sayMs(last - struckAt(loss))} after ${describeFault(loss)}. ` +
        `Set \`limits.${limitName(limit)}\` to the time that the cluster may take to notice`,
      last,
    ),
  ]
}
