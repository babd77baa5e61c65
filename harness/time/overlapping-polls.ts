// Lets polls overlap, so that one that hangs cannot hide a brief state from `eventually`.
import { setTimeout as pause } from 'node:timers/promises'
import { either } from './deadline.ts'
import type { PollResult } from './eventually.ts'

type Poll<T> = (signal: AbortSignal) => Promise<PollResult<T>>

/** A poll that takes longer goes on beside the next one. */
const patienceMs = 100

/**
 * `poll` starts `observe`, which must have no side effects. It returns the first result that met the condition, or
 * else the latest result or error. Disposing aborts the polls that are still running.
 */
export function overlappingPolls<T>(observe: Poll<T>): Disposable & { poll: Poll<T | undefined> } {
  const running = new Set<AbortController>()
  let satisfied: PollResult<T> | undefined
  let latest: Promise<PollResult<T>> | undefined
  const run = async (signal: AbortSignal): Promise<void> => {
    const own = new AbortController()
    using until = either(signal, own.signal)
    running.add(own)
    const observing = observe(until.signal)
    const result = await observing.catch(() => undefined)
    running.delete(own)
    if (result?.satisfied) satisfied ??= result
    latest = observing
  }
  return {
    async poll(signal) {
      await Promise.race([run(signal), pause(patienceMs)])
      return satisfied ?? latest ?? { value: undefined, satisfied: false, observed: 'no answer yet' }
    },
    [Symbol.dispose]: () => running.forEach(poll => poll.abort()),
  }
}
