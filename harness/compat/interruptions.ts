// The released functions that turned a probe's interruption into a finding.
import type { ProbeInterruption } from '../checks/analysis/availability.ts'
import { describeFault, type FaultTimeline } from '../checks/analysis/faults.ts'
import { tooLate, type Finding } from '../checks/analysis/findings.ts'
import { onsetOf } from '../checks/analysis/in-flight.ts'
import { faultsBehind, jointAmong } from '../checks/analysis/joint-faults.ts'
import { refusalIn } from '../checks/analysis/refusals.ts'

/** An overloaded host may explain an interruption that is `byMs` too long, but never a refusal. */
export function lateUnlessRefused(interruption: ProbeInterruption, byMs: number, found: Finding): Finding {
  return refusalIn(interruption) ? found : tooLate({ byMs, from: interruption.after, to: interruption.before }, found)
}

export function describeOutageOf(faults: FaultTimeline[], interruption: ProbeInterruption): string {
  const fault = faultsBehind(jointAmong(faults), onsetOf(interruption, faults))?.main
  return fault ? `after ${describeFault(fault)}` : 'before any fault'
}
