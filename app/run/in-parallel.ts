// Runs jobs on a pool of workers, each of which takes the next job when it is free.

/** A job gets its worker's number, starting at 0. */
export type ParallelJob = (worker: number) => Promise<void>

/**
 * Resolves when all jobs are done, or after an abort once the running ones end. The other workers start when `others`
 * resolves or the first worker finishes. If a job fails, no new job starts, and this rejects with the first error.
 */
export async function inParallel(
  jobs: ParallelJob[],
  { workers, others, signal }: { workers: number; others: Promise<unknown>; signal: AbortSignal },
): Promise<void> {
  const waiting = [...jobs]
  const firstEnded = Promise.withResolvers<void>()
  let failed: { error: unknown } | undefined
  await Promise.all(
    Array.from({ length: Math.min(workers, jobs.length) }, async (_, worker) => {
      if (worker > 0) await Promise.race([others, firstEnded.promise])
      try {
        for (let job = waiting.shift(); job && !signal.aborted; job = waiting.shift()) await job(worker)
      } catch (error) {
        waiting.length = 0
        failed ??= { error }
      } finally {
        firstEnded.resolve()
      }
    }),
  )
  if (failed) throw failed.error
}
