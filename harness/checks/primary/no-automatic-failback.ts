// The primary role moves only because of a fault on the primary, and never because another node returned.
import type { ScenarioView } from '../../check.ts'
import { evidenceOf } from '../analysis/evidence.ts'
import { faultsOf, describeFault, sinceFault } from '../analysis/faults.ts'
import { conclude, finding, violation, type Finding } from '../analysis/findings.ts'
import type { RoleHistory } from '../analysis/primaries.ts'
import type { Interval, PrimaryCheck } from '../analysis/intervals.ts'
import { watchedTooBriefly } from '../analysis/recovery.ts'
import { spansOf, type Span, type Takeover } from '../analysis/roles.ts'
import { atTime } from '../analysis/format.ts'
import { forcedElectionsOf, takeoversOf, type ExplainedTakeover } from '../analysis/takeovers.ts'
import { recordGapMs, samplingTolerances, type TimeWindow } from '../analysis/windows.ts'
import { always } from '../rules.ts'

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

const name = 'no-automatic-failback'

export function noAutomaticFailback(facts: FailbackFacts): PrimaryCheck {
  const { statement, holder: primary, what, node } = facts
  return {
    name,
    title: 'No failback or needless role change',
    topic: 'failback',
    judges: always,
    required: 'after-recovery',
    failureIsFinal: () => 'at-once',
    statement,
    bounds: ['recoveryWatchMs'],
    tolerances: samplingTolerances,
    applies: view => evidenceOf(view).samples.has('flight') && evidenceOf(view).faults.length > 0,
    primaries: facts.holders,
    brokenIn: interval => movedIn(interval, facts),
    judge(view) {
      const roles = facts.holders(view)
      const { held: roleSamples, limitMs, missing, tolerated } = roles
      const spans = spansOf(roleSamples, limitMs)
      const faults = faultsOf(view)
      const takeovers = takeoversOf(view, roles)
      const idle = facts.idle?.(view) ?? []
      const needless = [...takeovers.filter(one => !one.fault), ...forcedElectionsOf(view, roles)].filter(
        one => !idle.some(time => goesOver(one, time)),
      )
      return conclude({
        tolerated,
        // Without any fault in the history, a failback cannot be told from a fault that was not recorded.
        broken: faults.length === 0 ? [] : needless.map(takeover => unexplained(view, takeover, facts)),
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
              : `each change of the ${primary} followed a fault: ${takeovers.map(describeTakeover).join(', ')}`,
            ...takeovers.map(({ to }) => to.first.t),
          ),
      })
    },
  }
}

/** No fault is in effect between scenarios, so the node that was primary last has to stay primary. */
function movedIn({ previous, next, to: until, views }: Interval, facts: FailbackFacts): Finding[] {
  const spansIn = (view: ScenarioView): Span[] => {
    const { held: roles, limitMs } = facts.holders(view)
    return spansOf(roles, limitMs)
  }
  const [from, ...earlier] = spansIn(previous).sort((a, b) => b.last.t - a.last.t)
  if (!from) return []
  // A second primary at the end is a split brain, not a failback.
  const primaries = [from, ...earlier.filter(({ last }) => last.end > from.last.t - recordGapMs)].map(
    ({ node }) => node,
  )
  const atFirst = next
    ? spansIn(next).filter(({ first }) => first.end <= Math.max(until, judgesItselfFrom(next, facts)))
    : []
  const to = [...views.flatMap(spansIn), ...atFirst].find(
    ({ node, last }) => !primaries.includes(node) && last.t > from.last.end,
  )
  return to ? [unexplained(previous, { from, to, until: Infinity }, facts)] : []
}

/** A scenario sees only the changes that follow its first primary, and judges them only if it has a fault. */
function judgesItselfFrom(view: ScenarioView, facts: FailbackFacts): number {
  const [fault] = faultsOf(view)
  if (!fault && view.begin?.promises?.includes(name)) return Infinity
  const { held: roles, limitMs } = facts.holders(view)
  return Math.min(fault?.began ?? Infinity, ...spansOf(roles, limitMs).map(({ first }) => first.end))
}

/** Whether the window overlaps the time between the old primary's last sample and the new one's first. */
function goesOver({ from, to }: Takeover, time: TimeWindow): boolean {
  return from.last.t <= time.to && to.first.t >= time.from
}

function unexplained(view: ScenarioView, { from, to }: Takeover, { stays, what }: FailbackFacts): Finding {
  const took = from.node === to.node ? `lost ${what} ${atTime(from.last.end)}, and took it again` : `took ${what}`
  return violation(
    `${from.node} to stay ${stays}, since it had no fault or had recovered`,
    `${to.node} ${took} ${atTime(to.first.t)} (${sinceFault(view, to.first.t)})`,
    to.first.t,
  )
}

function describeTakeover({ from, to, fault }: ExplainedTakeover): string {
  const cause = fault ? describeFault(fault) : 'after a period in which no node could serve'
  return `${from.node} → ${to.node} ${atTime(to.first.t)} (${cause})`
}
