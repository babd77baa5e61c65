// The fewest faults and the shortest waits with which a sequence still fails.
import { assert, asyncProperty, interruptAfterTimeLimit, type Arbitrary } from 'fast-check'
import type { Target } from '../../harness/target.ts'
import { fitted, most, nextHolder, type Move, type Sequence } from './sequence.ts'

interface ShortenOptions {
  sequence: Sequence
  /** how many of its faults had begun when it broke, where that is known */
  begun?: number | undefined
  all: Arbitrary<(Move | null)[]>
  mayLose: Target['mayLose']
  /** by `performance.now()` */
  untilMs: number
  signal: AbortSignal
  /** whether it fails as the first did; `n` counts from 1 */
  fails(sequence: Sequence, n: number): Promise<boolean>
}

/**
 * The sequence itself, where nothing can be left out, or it does not fail again. `isCut`: there was no time to try all that
 * is shorter; `stopped`: why no further one could be tried.
 */
export async function shorten({
  sequence,
  begun = 0,
  all,
  mayLose,
  untilMs,
  signal,
  fails,
}: ShortenOptions): Promise<{ sequence: Sequence; tries: number; isCut: boolean; stopped?: unknown }> {
  let shortest = sequence
  let tries = 0
  let stopped: unknown
  const outcomes = new Map([[keyOf(sequence), 'fails']])
  /** Whether it does not fail: nothing that is shorter than it is tried then. */
  const holds = async (shorter: Sequence): Promise<boolean> => {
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
  // A run takes minutes, and mostly the last fault before the failure is its cause, or the last two are.
  for (const faults of [1, 2, begun])
    if (!(await holds(fitted(sequence.slice(0, begun).slice(-faults), mayLose)))) break
  // Faults go before lengths do: each that goes makes all further runs shorter.
  for (let kept = 0; kept < shortest.length;) if (await holds(fitted(shortest.toSpliced(kept, 1), mayLose))) kept += 1

  let last: Promise<boolean> | undefined
  const property = asyncProperty(all, moves => (last = holds(fitted(moves, mayLose))))
  const padded = [...shortest, ...Array<null>(most - shortest.length).fill(null)]
  await assert(property, {
    numRuns: 1,
    examples: [[padded]],
    plugins: [interruptAfterTimeLimit(Math.max(0, untilMs - performance.now()))],
  }).catch((error: unknown) => {
    // That is how it says that something fails, or that the time was over before anything could be tried.
    if (!(error instanceof Error && /^Property (?:failed|interrupted)/.test(error.message))) throw error
  })
  // When the time is over fast-check waits no longer, but the cluster still has its faults.
  await last
  const isCut = stopped !== undefined || signal.aborted || performance.now() >= untilMs
  return { sequence: shortest, tries, isCut, stopped }
}

/** The same for sequences that do the same: not every fault goes by its wait. */
function keyOf(sequence: Sequence): string {
  return JSON.stringify(
    sequence.map(({ does, to, afterS, forS }, index) => [
      does,
      to,
      index === 0 || to === nextHolder ? 0 : afterS,
      forS,
    ]),
  )
}
