// `inLanes`, the released form of `inParallel`.
import { inParallel, type Job } from '../../app/run/in-parallel.ts'

export function inLanes(
  jobs: Job[],
  { lanes, ...options }: { lanes: number; others: Promise<unknown>; signal: AbortSignal },
): Promise<void> {
  return inParallel(jobs, { workers: lanes, ...options })
}
