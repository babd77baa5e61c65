// Finds the periods in which only a stale standby is up, so that no server may serve.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf, memoized, readingsOf } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, describeFault, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import { accounts } from '../workload/writes.ts'
import { readFlight, readSql, streaming } from './readings.ts'
import { recordGapMs, type TimeWindow } from '../../../checks/analysis/windows.ts'

/** The maximum age of a database sample that still describes the moment of a loss: four probe periods. */
const justBeforeMs = 1000

/** A period in which the active server is powered off or stopped while the standby is stale. */
export interface Trial {
  fault: FaultTimeline
  active: string
  /** The number of accounts acknowledged since the standby last streamed. */
  behind: number
  window: TimeWindow
}

/** A server loss that is unproven, or for which it is unknown whether the standby was stale. */
export type Doubt = Finding & { fault: FaultTimeline }

/** Every power loss or planned stop of an active server with a provably stale standby, and the doubtful cases. */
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
          `${describeFault(fault)}, requested ${atTime(off)}, was never proven, so the time of the loss is unknown`,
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
          `there is no SQL sample of ${fault.node} just before it was lost ${atTime(off)}, so it is unknown ` +
            `whether the standby was stale`,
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
          `nothing was acknowledged between the end of replication (${atTime(streamed)}) and ${describeFault(fault)} ` +
            `(${atTime(off)}), so the standby may not have been stale`,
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
 * The first sign of life from a powered-off server, or from a stopped server's database. From then on the server may be
 * active again.
 */
function backAt(view: ScenarioView, { effect, node }: FaultTimeline, proven: number): number {
  const flights = readingsOf(view, { probe: 'flight', node }, readFlight).readings
  if (effect === 'stopped')
    return flights.find(({ t, value }) => t > proven && value !== undefined && value.role !== 'down')?.t ?? Infinity
  return flights.find(({ t }) => t > proven + recordGapMs)?.t ?? Infinity
}
