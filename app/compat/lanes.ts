// `inLanes`, the released form of `inParallel`.
import { inParallel, type ParallelJob } from '../run/in-parallel.ts'

export function inLanes(
  jobs: ParallelJob[],
  { lanes, ...options }: { lanes: number; others: Promise<unknown>; signal: AbortSignal },
): Promise<void> {
  return inParallel(jobs, { workers: lanes, ...options })
}
