// Moves the reading that follows a hold or a watch into its last seconds, in which the scenario would only wait.
import { setTimeout as pause } from 'node:timers/promises'
import type { ScenarioView } from '../../harness/check.ts'
import { evidenceOf } from '../../harness/checks/analysis/evidence.ts'
import { phaseAt } from '../../harness/checks/analysis/phases.ts'
import { primariesAt } from '../../harness/checks/analysis/primaries-at.ts'
import { either } from '../../harness/time/deadline.ts'

export interface ReadAhead {
  /** how long it will take, if that is known */
  expectedMs(): number | undefined
  read(signal: AbortSignal): Promise<void>
  /** forgets what was read */
  discard(): void
  /** tells the live views that the scenario is waiting for the reading */
  announce(): Disposable
}

interface Wait {
  signal: AbortSignal
  /** Resolves once the wait's end can be foreseen, with the time that is left, in ms. */
  leftMs(signal: AbortSignal): Promise<number>
  wait(): Promise<void>
}

/**
 * A slower reading would have to begin so early that it could miss a late defect. One that outlasts the wait by as much
 * is aborted, so that the usual attempts still end before the fault's deadline.
 */
const longestMs = 10_000
/** If the wait goes on for longer after the reading, the reading is outdated. */
const freshMs = 5000

/** Starts the reading so that it ends with the wait. Whatever is not read now is read after it. */
export async function readingAhead(reading: ReadAhead | undefined, { signal, leftMs, wait }: Wait): Promise<void> {
  const expectedMs = reading?.expectedMs() ?? Infinity
  if (!reading || expectedMs > longestMs) return wait()
  const [over, stop] = [new AbortController(), new AbortController()]
  using waiting = either(signal, over.signal)
  using limit = either(signal, stop.signal)
  let isReading = false
  let endedAt = Infinity
  const readInTime = async (): Promise<void> => {
    const ms = await leftMs(waiting.signal)
    // Beside the clients, a reading is slower than after them.
    if (ms < expectedMs / 2) return
    await pause(Math.max(0, ms - expectedMs), undefined, { signal: waiting.signal })
    isReading = true
    await reading.read(limit.signal)
    isReading = false
    endedAt = performance.now()
  }
  const done = readInTime().catch(() => undefined)
  // A scenario that fails has no use for the reading.
  let overtimeMs = 0
  try {
    await wait()
    overtimeMs = longestMs
  } finally {
    over.abort()
    if (performance.now() - endedAt > freshMs) reading.discard()
    using _ = isReading ? reading.announce() : undefined
    const overtime = setTimeout(() => stop.abort(), overtimeMs)
    await done
    clearTimeout(overtime)
  }
}

/** Whether no fault, heal, step, recovery or change of roles has come after this time. */
export function isSameSince(view: ScenarioView, since: number): boolean {
  const { faults, steps } = evidenceOf(view)
  return (
    ![...faults, ...steps.filter(({ phase }) => phase === 'begin')].some(({ t }) => t > since) &&
    phaseAt(view, Infinity).from <= since &&
    String(primariesAt(view, since)) === String(primariesAt(view, Infinity))
  )
}
