// Times in which the only server that is up is a standby that is behind: nobody may serve then.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf, memoized, readingsOf } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, named, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { atTime } from '../../../checks/analysis/say.ts'
import { accounts } from '../writes.ts'
import { readFlight, readSql, streaming } from './readings.ts'
import { recordGapMs, type TimeWindow } from '../../../checks/analysis/watch.ts'

/**
 * A database that was asked longer ago says nothing of the moment in which it is lost, in ms: four of its probe's
 * periods.
 */
const justBeforeMs = 1000

/** The active server without power, or stopped, while the other is behind. */
export interface Trial {
  fault: FaultTimeline
  active: string
  /** accounts acknowledged since the standby last streamed */
  behind: number
  window: TimeWindow
}

/** A loss of a server of which it is not known that it happened, or whether the other server was behind. */
export type Doubt = Finding & { fault: FaultTimeline }

/**
 * Every loss of an active server whose standby was shown to be behind, by power or by a planned stop, and those of
 * which that is not known.
 */
export const trialsOf = memoized((view): { trials: Trial[]; doubts: Doubt[] } => {
  const trials: Trial[] = []
  const doubts: Doubt[] = []
  for (const fault of faultsOf(view).filter(({ effect }) => effect === 'off' || effect === 'stopped')) {
    const off = fault.began
    const { proven } = fault.phases
    if (proven === undefined) {
      doubts.push({
        fault,
        ...finding(
          `${named(fault)}, requested ${atTime(off)}, was never proven, so it is not known when it was lost`,
          off,
        ),
      })
      continue
    }
    const said = readingsOf(view, { probe: 'sql', node: fault.node }, readSql).readings.filter(
      ({ end, value }) => end <= off && value !== undefined,
    )
    const last = said.at(-1)
    if (!last?.value || off - last.end > justBeforeMs) {
      doubts.push({
        fault,
        ...finding(
          `there is no sql of ${fault.node} just before it was lost ${atTime(off)}, so it is not known whether the other was behind`,
          off,
        ),
      })
      continue
    }
    if (last.value.inRecovery || streaming(last.value)) continue
    const streamed = said.findLast(({ value }) => value !== undefined && streaming(value))?.end ?? said[0]?.t ?? off
    const behind = attemptsOf(view, accounts).filter(
      ({ outcome, invoked, completed }) => outcome === 'ok' && invoked > streamed && completed <= off,
    ).length
    if (behind === 0)
      doubts.push({
        fault,
        ...finding(
          `nothing was acknowledged between the standby's last streaming (${atTime(streamed)}) and ${named(fault)} (${atTime(off)}), so it was not shown to be behind`,
          streamed,
          off,
        ),
      })
    else
      trials.push({
        fault,
        active: fault.node,
        behind,
        window: { from: proven, to: Math.min(ended(fault), backAt(view, fault, proven), evidenceOf(view).last) },
      })
  }
  return { trials, doubts }
})

/**
 * The first sign of life of a server that had lost power, or of the database of one that was stopped: from then on it
 * may rightly be active again.
 */
function backAt(view: ScenarioView, { effect, node }: FaultTimeline, proven: number): number {
  const flights = readingsOf(view, { probe: 'flight', node }, readFlight).readings
  if (effect === 'stopped')
    return flights.find(({ t, value }) => t > proven && value !== undefined && value.role !== 'down')?.t ?? Infinity
  return flights.find(({ t }) => t > proven + recordGapMs)?.t ?? Infinity
}
