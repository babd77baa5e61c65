// The primary role moves only because of a fault on the primary, and never because another node returned.
import type { ScenarioView } from '../check.ts'
import type { Tolerance } from '../tolerance.ts'
import { evidenceOf } from './analysis/evidence.ts'
import { ended, named, sinceFault, type FaultTimeline } from './analysis/faults.ts'
import { faultsAndFencingsOf } from './analysis/fencings.ts'
import { conclude, finding, violation, type Finding } from './analysis/findings.ts'
import type { RoleHistory } from './analysis/primaries.ts'
import type { Interval, PrimaryCheck } from './analysis/intervals.ts'
import { watchedTooBriefly } from './analysis/recovery.ts'
import { spansOf, takeoversIn, type Span, type Takeover } from './analysis/roles.ts'
import { atTime, limitOf, isStated } from './analysis/say.ts'
import { thawedPrimary, thawsOf, type Thaw } from './tolerances/thaws.ts'
import { recordGapMs, samplingTolerances, type TimeWindow } from './analysis/watch.ts'

/** How long after a heal a takeover that the fault caused may end, if the history has no convergence limit. */
const settleMs = 60_000
/**
 * A node that is repaired in place may fail again and then lose its role. It counts as recovered once it has been
 * primary for this long, which is several monitor intervals.
 */
const restoredForMs = 15_000
/** A primary that keeps its role this long after a heal has survived the fault, unless `limits.demotion` is longer. */
const survivedMs = 30_000

const lateTakeover: Tolerance = {
  name: 'late-takeover',
  allows:
    'a primary that loses its role up to 30 s (or `limits.demotion`) after its fault was healed, ' +
    'or up to 15 s after it had regained the role',
  reason: 'The cluster may have decided on the failover, or on fencing, before the fault was healed.',
}

export interface FailbackFacts {
  statement: string
  /** words for reasons: the primary (`active server`), what it stays (`active`) and what it holds (`the VIP`) */
  holder: string
  stays: string
  what: string
  /** what the product calls a node: `server` */
  node: string
  holders(view: ScenarioView): RoleHistory
  /** The periods in which no node may be primary. Any node may take the role afterwards. */
  idle?(view: ScenarioView): TimeWindow[]
}

export function noAutomaticFailback(facts: FailbackFacts): PrimaryCheck {
  const { statement, holder: primary, what, node } = facts
  return {
    name: 'no-automatic-failback',
    title: 'No automatic failback',
    statement,
    bounds: ['convergenceMs', 'giveUpMs', 'letGoMs', 'recoveryWatchMs'],
    tolerances: [lateTakeover, thawedPrimary, ...samplingTolerances],
    applies: view => evidenceOf(view).samples.has('flight') && evidenceOf(view).faults.length > 0,
    primaries: facts.holders,
    brokenIn: interval => movedIn(interval, facts),
    judge(view) {
      const { held, limitMs, missing, tolerated = [] } = facts.holders(view)
      const allSpans = spansOf(held, limitMs)
      const spans = withoutWaking(allSpans, thawsOf(view))
      const faults = faultsAndFencingsOf(view)
      const takeovers = takeoversIn(spans)
      const graceMs = limitOf(view, 'convergenceMs')?.limit ?? settleMs
      const idle = facts.idle?.(view) ?? []
      const giveUpMs = isStated(view, 'giveUpMs') ? (limitOf(view, 'giveUpMs')?.limit ?? 0) : 0
      const explained = explain({ takeovers, faults, spans, graceMs, keptMs: Math.max(survivedMs, giveUpMs) })
      return conclude({
        tolerated: [
          ...tolerated,
          spans.length < allSpans.length && thawedPrimary,
          explained.some(({ takeover, fault }) => fault && lostAt(takeover) > ended(fault)) && lateTakeover,
        ],
        // Without any fault in the history, a failback cannot be told from a fault that was not recorded.
        broken:
          faults.length === 0
            ? []
            : explained.flatMap(({ takeover, fault }) =>
                fault || idle.some(time => goesOver(takeover, time)) ? [] : [unexplained(view, takeover, facts)],
              ),
        missing: [
          ...missing,
          ...watchedTooBriefly(view),
          ...(faults.length === 0 ? [finding('no fault was injected, so there could be no failback')] : []),
          ...(spans.length === 0 ? [finding(`by the flight records no ${node} ever held ${what}`)] : []),
        ],
        seen: () =>
          finding(
            takeovers.length === 0
              ? `${spans[0]?.node ?? 'no node'} held ${what} all the time`
              : `each change of the ${primary} followed a fault: ${explained.map(sayTakeover).join(', ')}`,
            ...takeovers.map(({ to }) => to.first.t),
          ),
      })
    },
  }
}

/** No fault is in effect between scenarios, so the node that was primary last has to stay primary. */
function movedIn({ previous, next, to: until, views }: Interval, facts: FailbackFacts): Finding[] {
  const spansIn = (view: ScenarioView): Span[] => {
    const { held, limitMs } = facts.holders(view)
    return spansOf(held, limitMs)
  }
  const [from, ...earlier] = spansIn(previous).sort((a, b) => b.last.t - a.last.t)
  if (!from) return []
  // A second primary at the end is a split brain, not a failback.
  const primaries = [from, ...earlier.filter(({ last }) => last.end > from.last.t - recordGapMs)].map(
    ({ node }) => node,
  )
  const atFirst = next ? spansIn(next).filter(({ first }) => first.end < until) : []
  const to = [...views.flatMap(spansIn), ...atFirst].find(
    ({ node, last }) => !primaries.includes(node) && last.t > from.last.end,
  )
  return to ? [unexplained(previous, { from, to, until: Infinity }, facts)] : []
}

/** A thawed primary that steps down in time, while another node stays primary, has not taken the role back. */
function withoutWaking(spans: Span[], thaws: Thaw[]): Span[] {
  return spans.filter(
    ({ node, first, last, notYet }) =>
      notYet?.value !== true ||
      !thaws.some(thaw => thaw.node === node && first.t >= thaw.from && last.end <= thaw.to) ||
      !spans.some(other => other.first.t < first.t && other.last.end > last.end),
  )
}

/**
 * Finds the fault that caused each takeover. It must have hit the old primary during its term, must not explain another
 * takeover, and the node must not have recovered from it.
 */
function explain({
  takeovers,
  faults,
  spans,
  graceMs,
  keptMs,
}: {
  takeovers: Takeover[]
  faults: FaultTimeline[]
  spans: Span[]
  /** how long after the heal the new primary may begin, and how long the old one may keep its role */
  graceMs: number
  keptMs: number
}): { takeover: Takeover; fault: FaultTimeline | undefined }[] {
  const spent = new Set<FaultTimeline>()
  return takeovers.map((takeover, index) => {
    const { from, to } = takeover
    // A faulted primary may lose and regain its role briefly, until the other nodes have decided.
    const since = (takeovers[index - 1]?.to ?? spans.find(({ node }) => node === from.node) ?? from).first.t
    const fault = faults.findLast(
      candidate =>
        !spent.has(candidate) &&
        candidate.node === from.node &&
        candidate.began <= to.first.end &&
        ended(candidate) >= since &&
        to.first.t <= ended(candidate) + graceMs &&
        lostAt(takeover) <= ended(candidate) + keptMs &&
        !recovered(from, candidate, spans),
    )
    if (fault) spent.add(fault)
    return { takeover, fault }
  })
}

/** When the old primary stopped being the only one. */
function lostAt({ from, to }: Takeover): number {
  return Math.min(from.last.t, to.first.t)
}

/** Whether the window overlaps the time between the old primary's last sample and the new one's first. */
function goesOver({ from, to }: Takeover, time: TimeWindow): boolean {
  return from.last.t <= time.to && to.first.t >= time.from
}

/**
 * Whether the node was primary when the fault began, lost the role, and then held it for longer than `restoredForMs`.
 */
function recovered({ node, notYet, first, last }: Span, { began }: FaultTimeline, spans: Span[]): boolean {
  const had = spans.some(
    span => span.node === node && span.first.t <= began && span.last.end >= began && span.first !== first,
  )
  const seenWithout = notYet !== undefined && notYet.t > began && !spans.some(span => span.last === notYet)
  return had && seenWithout && last.t - first.end > restoredForMs
}

function unexplained(view: ScenarioView, { from, to }: Takeover, { stays, what }: FailbackFacts): Finding {
  return violation(
    `${from.node} to stay ${stays}, since it had no fault or had recovered`,
    `${to.node} took ${what} ${atTime(to.first.t)} (${sinceFault(view, to.first.t)})`,
    to.first.t,
  )
}

function sayTakeover({ takeover: { from, to }, fault }: ReturnType<typeof explain>[number]): string {
  const cause = fault ? named(fault) : 'after a period in which no node could serve'
  return `${from.node} → ${to.node} ${atTime(to.first.t)} (${cause})`
}
