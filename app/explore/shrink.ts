// Shrinks a failing sequence to the fewest faults and shortest waits that still fail.
import { assert, asyncProperty, interruptAfterTimeLimit, type Arbitrary } from 'fast-check'
import type { Target } from '../../harness/target/target.ts'
import { kindOf } from './kinds.ts'
import { fitted, most, nextPrimary, type Move, type Sequence } from './sequence.ts'

interface ShrinkOptions {
  sequence: Sequence
  /** how many faults had started when the check failed, if known */
  begun?: number | undefined
  all: Arbitrary<(Move | null)[]>
  mayLose: Target['mayLose']
  /** a `performance.now()` time */
  untilMs: number
  signal: AbortSignal
  /** whether the sequence fails in the same way as the original; `n` counts from 1 */
  fails(sequence: Sequence, n: number): Promise<boolean>
}

/**
 * Returns the original sequence if no smaller one fails. `isCut` is true if shrinking did not finish. `stopped` is
 * the error that ended it, if any.
 */
export async function shrink({
  sequence,
  begun = 0,
  all,
  mayLose,
  untilMs,
  signal,
  fails,
}: ShrinkOptions): Promise<{ sequence: Sequence; tries: number; isCut: boolean; stopped?: unknown }> {
  let shortest = sequence
  let tries = 0
  let stopped: unknown
  const outcomes = new Map([[keyOf(sequence), 'fails']])
  /** True if the sequence does not fail, in which case nothing smaller than it is tried. */
  const passes = async (shorter: Sequence): Promise<boolean> => {
    const key = keyOf(shorter)
    if (!outcomes.has(key)) {
      if (shorter.length === 0 || signal.aborted || stopped !== undefined || performance.now() >= untilMs) return true
      tries += 1
      try {
        outcomes.set(key, (await fails(shorter, tries)) ? 'fails' : 'holds')
      } catch (error) {
        stopped = error
      }
    }
    if (outcomes.get(key) !== 'fails') return true
    shortest = shorter
    return false
  }
  // A run takes minutes, so try the likeliest causes first: the last one or two faults before the failure.
  for (const faults of [1, 2, begun])
    if (!(await passes(fitted(sequence.slice(0, begun).slice(-faults), mayLose)))) break
  // Remove faults before shortening them, because each removed fault speeds up all later runs.
  for (let kept = 0; kept < shortest.length;) if (await passes(fitted(shortest.toSpliced(kept, 1), mayLose))) kept += 1

  let last: Promise<boolean> | undefined
  const property = asyncProperty(all, moves => (last = passes(fitted(moves, mayLose))))
  const padded = [...shortest, ...Array<null>(most - shortest.length).fill(null)]
  await assert(property, {
    numRuns: 1,
    examples: [[padded]],
    plugins: [interruptAfterTimeLimit(Math.max(0, untilMs - performance.now()))],
  }).catch((error: unknown) => {
    // fast-check throws when the property fails, and when time runs out before the first try.
    if (!(error instanceof Error && /^Property (?:failed|interrupted)/.test(error.message))) throw error
  })
  // At the time limit fast-check stops waiting, but the last run still has active faults.
  await last
  const isCut = stopped !== undefined || signal.aborted || performance.now() >= untilMs
  return { sequence: shortest, tries, isCut, stopped }
}

/** Equivalent sequences get the same key, because some faults ignore `afterS` or `forS`. */
function keyOf(sequence: Sequence): string {
  return JSON.stringify(
    sequence.map(({ does, to, afterS, forS }, index) => [
      does,
      to,
      index === 0 || to === nextPrimary ? 0 : afterS,
      kindOf(does).isOver ? 0 : forS,
    ]),
  )
}
