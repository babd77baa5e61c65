// Decides which lost writes `limits.dataLoss` accepts: those close to a fault on the primary.
import type { ScenarioView } from '../../check.ts'
import type { DataLoss } from '../../presentation.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { describeFault, type FaultTimeline } from '../analysis/faults.ts'
import type { Finding } from '../analysis/findings.ts'
import type { Operation } from '../analysis/ledger.ts'
import { atTime, limitOf } from '../analysis/format.ts'

export const acceptedLoss: Tolerance = {
  name: 'accepted-data-loss',
  allows: 'acknowledged writes that a fault on the primary lost on every node, within `limits.dataLoss` of that fault',
  reason: 'With asynchronous replication, the primary acknowledges a write before any standby has it.',
}

/** The writes that one fault lost, and how much time they span together with the fault. */
export interface LossWindow {
  fault: FaultTimeline
  writes: Operation[]
  ms: number
}

/** Attributes lost writes to faults. `missing` says why a write that is in no window may still belong to one. */
export type LossWindows = (view: ScenarioView, lost: Operation[]) => { windows: LossWindow[]; missing: Finding[] }

export interface JudgedLoss {
  /** the names of the records whose loss is within the limit, or cannot be judged */
  excused: Set<string>
  missing: Finding[]
  /** a sentence for each fault that lost writes */
  said: string[]
  /** absent if a loss has no length, because no fault on the primary explains it */
  figure?: DataLoss
}

/** `lost` are the acknowledged writes that no reader has. */
export function judgeLoss(view: ScenarioView, lost: Operation[], lossWindows: LossWindows | undefined): JudgedLoss {
  const limit = lossWindows && limitOf(view, 'dataLossMs')
  if (!limit || !lossWindows) return { excused: new Set(), missing: [], said: [] }
  const { windows, missing } = lost.length > 0 ? lossWindows(view, lost) : { windows: [], missing: [] }
  const explained = new Set(windows.flatMap(({ writes }) => writes))
  const unexplained = lost.filter(write => !explained.has(write))
  const isAllowed = limit.limit > 0
  const accepted = windows.filter(({ ms }) => isAllowed && ms <= limit.limit)
  const undecided = isAllowed && missing.length > 0 ? unexplained : []
  const ms = Math.ceil(Math.max(0, ...windows.map(window => window.ms)))
  return {
    excused: new Set([...accepted.flatMap(({ writes }) => writes), ...undecided].map(({ value }) => String(value))),
    missing: undecided.length > 0 ? missing : [],
    said: [
      ...windows.map(
        ({ fault, writes, ms }) =>
          `${describeFault(fault)} ${atTime(fault.began)} lost ${sayMs(ms)} of writes (${counted(writes)}), ` +
          `limit ${limit.said}`,
      ),
      ...(isAllowed && unexplained.length > undecided.length
        ? [`no fault on the primary explains the loss of ${unexplained.length}`]
        : []),
    ],
    ...(unexplained.length === 0 && {
      figure: { ms, limitMs: limit.limit, accepted: accepted.length === windows.length },
    }),
  }
}

/** A register's write can be lost without an acknowledgement, if a client has read its value. */
function counted(writes: Operation[]): string {
  return `${writes.length} acknowledged${writes.every(({ outcome }) => outcome === 'ok') ? '' : ' or read'}`
}
