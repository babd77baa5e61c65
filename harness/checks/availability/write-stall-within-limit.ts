// Writes may stall until the cluster notices a fault, but one is acknowledged again within the limit.
import { unknown, type ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'
import { sayMs } from '../../time/duration.ts'
import { message } from '../../message.ts'
import { analyzeEndpoints, type EndpointAnalysis } from '../analysis/availability.ts'
import { writeInterruptions } from '../analysis/client-interruptions.ts'
import { writeStream, type Stream } from '../analysis/streams.ts'
import { partialLimitName } from '../analysis/client-outages.ts'
import { writeLimitName } from '../analysis/no-outage.ts'
import { overLimit, shareIsNormalWithin } from '../analysis/over-limit.ts'
import { ended, faultsOf, describeFault, type FaultTimeline } from '../analysis/faults.ts'
import { conclude, finding, type Finding, type Findings } from '../analysis/findings.ts'
import { attemptsOf, pauseMs } from '../analysis/ledger.ts'
import { spentOnFaultedNode } from '../tolerances/faulted-node.ts'
import { lostBackend, onLostBackend } from '../tolerances/lost-backend.ts'
import { briefFault, faultedNode, noMajority, plannedOutage, presenterPause, settlesMs } from '../tolerances/outages.ts'
import { atTime, limitOf, fromTo, missingLimit, describeAgainstLimit } from '../analysis/format.ts'
import { partialOutagesIn, withUnresolved, writeOutagesOf, type OutageCheck } from '../analysis/unresolved-outages.ts'
import { mergeWindows, observationWindowOf, type TimeWindow } from '../analysis/windows.ts'
import { gapsBetween, mostMsOf, sayPeriodOf, stallsOf, type Stalls } from '../analysis/write-stalls.ts'
import type { Writes } from '../../presentation.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'
import { pausedMs } from '../tolerances/pauses.ts'
import { plannedOutagesOf } from '../tolerances/planned-outages.ts'

export interface StallFacts {
  statement: string
  writes: Writes
  /** With them, a stall behind a VIP lasts until the share of failed writes is normal again. */
  endpoints?: EndpointAnalysis
  /**
   * The periods in which no node may serve, so that no limit applies. `inDoubt` has the faults for which that is
   * unknown. A fault stands for the whole time that it is in effect.
   */
  nobodyMayServe?(view: ScenarioView): {
    surely: (TimeWindow | FaultTimeline)[]
    inDoubt: (Finding & { fault: FaultTimeline })[]
  }
}

export function writeStallWithinLimit(facts: StallFacts): OutageCheck {
  const { statement, writes, endpoints = analyzeEndpoints(() => []), nobodyMayServe } = facts
  const { thing } = writes
  const closedIn = (view: ScenarioView): TimeWindow[] =>
    (nobodyMayServe?.(view).surely ?? []).map(time => ('began' in time ? { from: time.began, to: ended(time) } : time))
  const stallsIn = (view: ScenarioView): Stalls =>
    stallsOf(view, writes, [...closedIn(view), ...plannedOutagesOf(view)])
  const outagesIn: OutageCheck['outagesIn'] = view => {
    const stream = writeStream(view, endpoints, writes)
    return [
      ...writeOutagesOf(stallsIn(view), { seenBy: stream.name, limit: writeLimitName(view) }),
      ...(facts.endpoints ? partialOutagesIn(view, stream, partialLimitName(view, stream)) : []),
    ]
  }
  return {
    name: storedId('check', 'write-stall-within-limit'),
    title: 'Write stall duration',
    topic: 'failed writes',
    judges: always,
    failureIsFinal: () => 'after-recovery',
    statement,
    bounds: ['writeStallMs'],
    needs: ['workload'],
    tolerances: [briefFault, faultedNode, lostBackend, noMajority, plannedOutage, presenterPause],
    applies: view => limitOf(view, 'writeStallMs') !== undefined && attemptsOf(view, writes).length > 0,
    outagesIn,
    judge(view) {
      const limit = writeLimitName(view)
      const appliedLimit = limitOf(view, limit)
      if (!appliedLimit) return unknown(missingLimit(limit))
      const found = stallsIn(view)
      const stream = writeStream(view, endpoints, writes)
      const inDoubt = nobodyMayServe?.(view).inDoubt ?? []
      const doubtsIn = ({ from, to }: TimeWindow): Finding[] =>
        inDoubt.filter(({ fault }) => fault.began < to && ended(fault) > from)
      const all = writeInterruptions(view, endpoints, writes, { found, limitMs: appliedLimit.limit }).filter(
        ({ extent }) => facts.endpoints !== undefined || extent !== 'partial',
      )
      const { judged = [], doubted = [] } = Object.groupBy(all, one =>
        one.extent !== 'partial' && one.longestMs > appliedLimit.limit && doubtsIn(one).length > 0
          ? 'doubted'
          : 'judged',
      )
      const { broken, missing } = overLimit(view, judged, ({ extent }) =>
        extent === 'partial'
          ? shareIsNormalWithin(limitOf(view, partialLimitName(view, stream)) ?? appliedLimit)
          : { limit: appliedLimit, expected: `an acknowledged ${thing} at least every ${appliedLimit.said}` },
      )
      const wasBadLuck = judged.some(
        one =>
          one.ms > appliedLimit.limit && one.longestMs <= appliedLimit.limit && spentOnFaultedNode(view, stream, one),
      )
      const findings: Findings = {
        tolerated: [wasBadLuck && faultedNode, ...leftOutOf(view, found, stream, closedIn(view))],
        broken,
        missing: [
          ...missing,
          ...[...new Set(doubted.flatMap(doubtsIn))].map(({ why, at }) =>
            finding(`${why}, so it may have been right to refuse writes`, ...at),
          ),
          ...withoutLoad(view, found, { thing, limitMs: appliedLimit.limit }),
        ],
        seen: () => {
          const worst = found.stalls[0] ?? { from: 0, to: 0, ms: 0, afterClosed: false }
          return finding(
            `the longest time without an acknowledged ${thing} was ${sayMs(mostMsOf(worst))}, ` +
              `${sayPeriodOf(worst)}; ${describeAgainstLimit(view, limit, mostMsOf(worst))}`,
            worst.from,
            worst.to,
          )
        },
      }
      return conclude(withUnresolved(view, outagesIn(view), findings))
    },
  }
}

/** The tolerances that have kept a time out of the stalls. */
function leftOutOf(
  view: ScenarioView,
  { stalls }: Stalls,
  stream: Stream,
  closed: TimeWindow[],
): (Tolerance | false)[] {
  const endsInStall = ({ to }: TimeWindow): boolean => stalls.some(({ from }) => from === to)
  return [
    onLostBackend(view, stream).length > 0 && lostBackend,
    closed.some(endsInStall) && noMajority,
    plannedOutagesOf(view).some(endsInStall) && plannedOutage,
    stalls.some(stall => pausedMs(view, stall) > 0) && presenterPause,
  ]
}

/** Why the clients' writes cannot show every stall. */
function withoutLoad(
  view: ScenarioView,
  { load, acknowledged }: Stalls,
  { thing, limitMs }: { thing: string; limitMs: number },
): Finding[] {
  const faults = faultsOf(view)
  const lastHeal = Math.max(...faults.map(ended))
  // A busy host can hold the clients up. Two acknowledgements this close leave no room for a stall between them.
  const served = gapsBetween({ from: -Infinity, to: Infinity }, acknowledged).filter(
    ({ from, to }) => to - from <= Math.min(settlesMs, limitMs),
  )
  return [
    ...(acknowledged.length === 0
      ? [finding(message('reason.no-was-acknowledged-at-all', 'no {thing} was acknowledged at all', { thing }))]
      : []),
    ...(faults.length === 0 ? [finding('no fault was injected')] : []),
    ...faults.flatMap(fault => unloaded(view, fault, mergeWindows([...load, ...served]))),
    ...(lastHeal < Infinity && acknowledged.length > 0 && acknowledged.every(t => t <= lastHeal)
      ? [finding(`no ${thing} was acknowledged after the last heal, ${atTime(lastHeal)}`, lastHeal)]
      : []),
  ]
}

/** If clients did not write throughout a fault, the length of its stall is unknown. */
function unloaded(view: ScenarioView, fault: FaultTimeline, load: { from: number; to: number }[]): Finding[] {
  const until = Math.min(fault.phases['proven-healed'] ?? ended(fault), observationWindowOf(view).to)
  if (load.some(({ from, to }) => from <= fault.began && to >= until - pauseMs)) return []
  return [
    finding(
      `clients did not write throughout ${describeFault(fault)}, ${fromTo(fault.began, until)}`,
      fault.began,
      until,
    ),
  ]
}
