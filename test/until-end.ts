// Tests wait for facts, and have no limits of time of their own: a busy host passes any. What hangs is ended with its
// test, by Vitest.
import { setTimeout as pause } from 'node:timers/promises'
import { onTestFinished, vi } from 'vitest'

/** For whatever a test starts: aborted when the test has ended, also when it took too long. */
export function untilEnd(): AbortSignal {
  const over = new AbortController()
  onTestFinished(() => over.abort(new Error('the test has ended')))
  return over.signal
}

/** Waits for a fact, as long as the test lasts. */
export async function until(fact: () => boolean): Promise<void> {
  const signal = untilEnd()
  while (!fact()) await pause(10, undefined, { signal })
}

/** No limit passes in this process but by `vi.advanceTimersByTime`, as long as the test lasts. */
export function timeStandsStill(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => {
    vi.useRealTimers()
  })
}

/**
 * As long as the test lasts, the clocks jump to the next timer and otherwise stand still. Waiting then takes no time,
 * and a busy host changes no order. Not for tests that wait for a process or a socket: its timeout would pass at once.
 */
export function simulateTime(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'hrtime'], fakeNodeBuiltins: true })
  vi.setTimerTickMode('nextTimerAsync')
  onTestFinished(() => {
    vi.useRealTimers()
  })
}

/** A limit of exactly that many ms in the code that is tested: it passes when the test says so, and not before. */
export function limitThatPasses(ms: number): { now(): void } {
  const { setTimeout: really } = globalThis
  let end: (() => void) | undefined
  const held = (work: () => void, after?: number): NodeJS.Timeout => {
    if (after !== ms) return really(work, after)
    end = work
    return really(() => undefined)
  }
  const spy = vi.spyOn(globalThis, 'setTimeout').mockImplementation(held as typeof setTimeout)
  onTestFinished(() => spy.mockRestore())
  return { now: () => end?.() }
}
