// Confirms a good reading, because a command that mostly fails would also give one if it is repeated often enough.
import type { PollResult } from '../time/eventually.ts'

type Look<T> = (signal: AbortSignal) => Promise<PollResult<T>>

/** A slower reading is not repeated: that would use up the assertion's time, and load the node. */
const quickMs = 2000

/** A good reading counts if the next one is good too. Each relapse doubles the number of confirmations. */
export function confirmed<T>(look: Look<T>): Look<T> {
  let confirmations = 1
  return async signal => {
    const started = performance.now()
    let result = await look(signal)
    if (!result.satisfied || performance.now() - started > quickMs) return result
    for (let count = 0; count < confirmations && result.satisfied; count += 1) result = await look(signal)
    if (result.satisfied) return result
    confirmations *= 2
    return { ...result, observed: `${result.observed}, right after a good reading` }
  }
}

/** A bad reading that began this late is the last, so that a long timeout does not allow the status a longer lag. */
export function finalAfter<T>(ms: number, look: Look<T>): Look<T> {
  const due = performance.now() + ms
  return async signal => (performance.now() > due ? { ...(await look(signal)), final: true } : look(signal))
}
