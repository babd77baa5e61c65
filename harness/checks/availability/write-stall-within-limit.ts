// Writes may stall until the cluster notices a fault, but one is acknowledged again within the limit.
import { unknown, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { message } from '../../message.ts'
import type { EndpointAnalysis } from '../analysis/availability.ts'
import { partialOutagesBeyond } from '../analysis/interruption-groups.ts'
import { writeStream } from '../analysis/streams.ts'
import { partialLimitName, writeLimitName } from '../analysis/client-outages.ts'
import { ended, faultsOf, describeFault, sinceFault, type FaultTimeline } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding, type Findings } from '../analysis/findings.ts'
import { attemptsOf, paceOf, pauseMs } from '../analysis/ledger.ts'
import { windowsOf } from '../analysis/phases.ts'
import { spentOnFaultedNode } from '../tolerances/faulted-node.ts'
import { lostBackend, onLostBackend } from '../tolerances/lost-backend.ts'
import {
  briefFault,
  faultedNode,
  noMajority,
  plannedOutage,
  presenterPause,
  settlesMs,
  slowStop,
} from '../tolerances/outages.ts'
import { atTime, limitOf, fromTo, missingLimit, describeAgainstLimit } from '../analysis/format.ts'
import { partialOutagesIn, withUnresolved, writeOutagesOf, type OutageCheck } from '../analysis/unresolved-outages.ts'
import { mergeWindows, observationWindowOf, type TimeWindow } from '../analysis/windows.ts'
import {
  gapsBetween,
  interruptedStalls,
  leastMsOf,
  mostMsOf,
  sayPeriodOf,
  stallsOf,
  type Stall,
} from '../analysis/write-stalls.ts'
import type { Writes } from '../../presentation.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'
import { pausedMs } from '../tolerances/pauses.ts'
import { extraStopMs } from '../tolerances/slow-stops.ts'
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

export function writeStallWithinLimit({ statement, writes, endpoints, nobodyMayServe }: StallFacts): OutageCheck {
  const { thing } = writes
  const closedIn = (view: ScenarioView): TimeWindow[] =>
    (nobodyMayServe?.(view).surely ?? []).map(time => ('began' in time ? { from: time.began, to: ended(time) } : time))
  const outagesIn: OutageCheck['outagesIn'] = view => {
    const stalls = stallsOf(view, writes, [...closedIn(view), ...plannedOutagesOf(view)])
    const stream = endpoints && writeStream(view, endpoints, writes)
    return [
      ...writeOutagesOf(stalls, { seenBy: `writing ${thing}s`, limit: writeLimitName(view) }),
      ...(stream ? partialOutagesIn(view, stream, partialLimitName(view, stream)) : []),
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
    tolerances: [briefFault, faultedNode, lostBackend, noMajority, plannedOutage, presenterPause, slowStop],
    applies: view => limitOf(view, 'writeStallMs') !== undefined && attemptsOf(view, writes).length > 0,
    outagesIn,
    judge(view) {
      const limit = writeLimitName(view)
      const appliedLimit = limitOf(view, limit)
      if (!appliedLimit) return unknown(missingLimit(limit))
      const inDoubt = nobodyMayServe?.(view).inDoubt ?? []
      const closed = closedIn(view)
      const planned = plannedOutagesOf(view)
      const found = stallsOf(view, writes, [...closed, ...planned])
      const { stalls, load, acknowledged } = found
      const endsInStall = ({ to }: TimeWindow): boolean => stalls.some(({ from }) => from === to)
      const during = (fault: FaultTimeline, { from, to }: TimeWindow): boolean =>
        fault.began < to && ended(fault) > from
      const faults = faultsOf(view)
      const lastHeal = Math.max(...faults.map(ended))
      const stream = endpoints && writeStream(view, endpoints, writes)
      const partialLimit = (stream && limitOf(view, partialLimitName(view, stream))) ?? appliedLimit
      const partial = partialOutagesBeyond(view, stream ? [stream] : [], partialLimit)
      const misrouted = stream ? onLostBackend(view, stream).flatMap(({ attempts }) => attempts) : []
      const paceMs = paceOf(attemptsOf(view, writes))
      const misroutedMs = ({ from, to }: TimeWindow): number =>
        misrouted.reduce((sum, { t }) => (from <= t && t < to ? sum + paceMs : sum), 0)
      // The lower end of a stall leaves out the time in which no write was due, or none went to a node that serves.
      const overLimit = stalls
        .filter(stall => mostMsOf(stall) - misroutedMs(stall) > appliedLimit.limit)
        .map(stall => {
          const spent = stream ? spentOnFaultedNode(view, stream, stall) : 0
          const allowedMs = appliedLimit.limit + (1 + spent) * paceMs
          return {
            ...stall,
            byMs: leastMsOf(found, stall) - allowedMs,
            isBadLuck:
              spent > 0 &&
              mostMsOf(stall) <= allowedMs &&
              windowsOf(view, ['faulted']).every(one => one.to <= stall.from || one.from >= stall.to),
          }
        })
      const tooLong = overLimit.filter(({ isBadLuck }) => !isBadLuck)
      // A busy host can hold the clients up. Two acknowledgements this close leave no room for a stall between them.
      const served = gapsBetween({ from: -Infinity, to: Infinity }, acknowledged).filter(
        ({ from, to }) => to - from <= Math.min(settlesMs, appliedLimit.limit),
      )
      const mayExceed = (stall: Stall): Finding =>
        finding(`the stall ${sayPeriodOf(stall)} may have exceeded ${appliedLimit.said}`, stall.from, stall.to)
      const findings: Findings = {
        tolerated: [
          overLimit.length > tooLong.length && faultedNode,
          misrouted.length > 0 && lostBackend,
          closed.some(endsInStall) && noMajority,
          planned.some(endsInStall) && plannedOutage,
          stalls.some(stall => pausedMs(view, stall) > 0) && presenterPause,
          stalls.some(stall => stall.to - stall.from > settlesMs && extraStopMs(view, stall) > 0) && slowStop,
        ],
        broken: tooLong
          .filter(stall => stall.byMs > 0 && !inDoubt.some(({ fault }) => during(fault, stall)))
          .map(stall => {
            const { from, to, byMs } = stall
            return tooLate(
              { byMs, from, to },
              violation(
                `an acknowledged ${thing} at least every ${appliedLimit.said}`,
                `there was none for ${sayMs(mostMsOf(stall))}, ${sayPeriodOf(stall)} (${sinceFault(view, to)})`,
                from,
                to,
              ),
            )
          })
          .concat(partial.broken),
        missing: [
          ...partial.missing,
          ...tooLong.filter(({ byMs }) => byMs <= 0).map(mayExceed),
          ...inDoubt
            .filter(({ fault }) => tooLong.some(stall => during(fault, stall)))
            .map(({ why, at }) => finding(`${why}, so it may have been right to refuse writes`, ...at)),
          ...(acknowledged.length === 0
            ? [finding(message('reason.no-was-acknowledged-at-all', 'no {thing} was acknowledged at all', { thing }))]
            : []),
          ...(faults.length === 0 ? [finding('no fault was injected')] : []),
          ...faults.flatMap(fault => unloaded(view, fault, mergeWindows([...load, ...served]))),
          ...interruptedStalls(view, found, [...closed, ...planned])
            .filter(stall => mostMsOf(stall) > appliedLimit.limit)
            .map(mayExceed),
          ...(lastHeal < Infinity && acknowledged.length > 0 && acknowledged.every(t => t <= lastHeal)
            ? [finding(`no ${thing} was acknowledged after the last heal, ${atTime(lastHeal)}`, lastHeal)]
            : []),
        ],
        seen: () => {
          const worst = stalls[0] ?? { from: 0, to: 0, ms: 0, afterClosed: false }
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
