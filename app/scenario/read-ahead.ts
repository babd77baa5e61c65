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
}

interface Wait {
  signal: AbortSignal
  /** Resolves once the wait's end can be foreseen, with the time that is left, in ms. */
  leftMs(signal: AbortSignal): Promise<number>
}

/**
 * A slower reading would have to begin so early that it could miss a late defect. One that outlasts the wait by as much
 * is aborted, so that the usual attempts still end before the fault's deadline.
 */
const longestMs = 10_000

/** Starts the reading so that it ends with the wait. Dispose of the result when the wait is over. */
export function readingAhead(reading: ReadAhead | undefined, { signal, leftMs }: Wait): AsyncDisposable {
  const [over, late] = [new AbortController(), new AbortController()]
  const readInTime = async (): Promise<void> => {
    const expectedMs = reading?.expectedMs() ?? Infinity
    if (!reading || expectedMs > longestMs) return
    using waiting = either(signal, over.signal)
    const delayMs = (await leftMs(waiting.signal)) - expectedMs
    await pause(Math.max(0, delayMs), undefined, { signal: waiting.signal })
    using limit = either(signal, late.signal)
    await reading.read(limit.signal)
  }
  // Whatever is not read now is read after the wait.
  const done = readInTime().catch(() => undefined)
  return {
    async [Symbol.asyncDispose]() {
      over.abort()
      const overtime = setTimeout(() => late.abort(), longestMs)
      await done
      clearTimeout(overtime)
    },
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
