// A fault also fails the requests that are in flight, so its interruption can seem to begin before it.
import { settlesMs } from '../tolerances/outages.ts'
import { ended, type FaultTimeline } from './faults.ts'
import { promptMs, type ProbeInterruption } from './interruptions.ts'
import { during } from './sorted.ts'

/**
 * When the interruption began, for finding its cause. That is the time of its first request, or of a fault that came
 * before any request had failed or was overdue. An earlier fault that explains it takes precedence.
 */
export function onsetOf({ surface: probe, failed, before }: ProbeInterruption, faults: FaultTimeline[]): number {
  if (!failed) return before
  const { first } = failed
  if (faults.some(fault => fault.began <= first && first < Math.max(ended(fault), fault.began + settlesMs)))
    return first
  const overdue = Math.min(before, first + promptMs + (probe.startUpMs ?? 0))
  const failures = during({ from: first, to: overdue }, probe.readings).filter(({ value }) => !value?.ok)
  const evident = Math.min(overdue, ...failures.map(({ end }) => end))
  return faults.find(({ began }) => first < began && began <= evident)?.began ?? first
}
