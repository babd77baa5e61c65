// Finds the anomalies that remain if `limits.dataLoss` accepts the loss of some register writes.
import type { ScenarioView } from '../../../check.ts'
import type { Operation } from '../../analysis/ledger.ts'
import { limitOf } from '../../analysis/format.ts'
import { judgeLoss, type JudgedLoss, type LossWindows } from '../../tolerances/accepted-loss.ts'
import { lostVersions, type Anomaly } from './anomalies.ts'
import { registersOf, type RegisterOperation, type Version } from './operations.ts'

export interface Rule {
  /** the anomalies of one register */
  find: (versions: Version[]) => Anomaly[]
  /** which reads must not return an old value */
  currentReads: 'all' | 'final'
}

export function beyondAcceptedLoss(
  view: ScenarioView,
  { find, currentReads }: Rule,
  lossWindows: LossWindows | undefined,
): { anomalies: Anomaly[]; loss?: JudgedLoss } {
  const { registers } = registersOf(view)
  const anomalies = registers.flatMap(versions => find(versions))
  if (anomalies.length === 0 || !limitOf(view, 'dataLossMs')?.limit) return { anomalies }
  const lost = registers.flatMap(versions => lostVersions(versions, currentReads)).flatMap(asOperation)
  const loss = judgeLoss(view, lost, lossWindows)
  // A write in no window is excused only if its loss cannot be judged, which makes the result unknown.
  const lostAt = new Map(
    lossWindows?.(view, lost).windows.flatMap(({ fault, writes }) => writes.map(({ value }) => [value, fault.began])),
  )
  const isExcused = (operation: RegisterOperation | undefined): operation is RegisterOperation =>
    operation !== undefined && loss.excused.has(idOf(operation))
  // A read that missed a write before the fault that lost it is still wrong.
  const isExplained = ({ missed, proof, last }: Anomaly): boolean =>
    (missed ? [missed] : proof)
      .filter(isExcused)
      .some(write => (lostAt.get(idOf(write)) ?? -Infinity) <= last.completed)
  // An explained anomaly may hide another one of the same read, so search again without the lost values.
  const hidden = registers.flatMap(versions => find(versions.filter(({ write }) => !isExcused(write))))
  return { anomalies: [...anomalies.filter(anomaly => !isExplained(anomaly)), ...hidden], loss }
}

function asOperation({ write, storedBy }: Version): Operation[] {
  return write ? [{ ...write, client: 'registers', completed: storedBy, value: idOf(write) }] : []
}

/** The same for a write and for the reads that returned its value. */
function idOf({ key, value }: RegisterOperation): string {
  return `${key} ${value}`
}
