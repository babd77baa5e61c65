// Keeps a client to its own time slots, so that the clients together reach a rate and never send in bursts.
import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises'
import { now, type RunClock } from '../time/clock.ts'

/** A timer waits at least this long, which would limit a fast client. */
const shortestTimerMs = 1

export class Pacing {
  readonly #clock: RunClock
  #due: number

  constructor(clock: RunClock, firstAfterMs: number) {
    this.#clock = clock
    this.#due = now(clock) + firstAfterMs
  }

  /** Waits for the client's slot. Returns false if `signal` has aborted. */
  async slot(signal: AbortSignal): Promise<boolean> {
    const waitMs = this.#due - now(this.#clock)
    if (waitMs < shortestTimerMs) await nextTurn()
    else await pause(waitMs, undefined, { signal }).catch(() => undefined)
    return !signal.aborted
  }

  /** Moves to the next slot that has not passed. Otherwise all clients would send at once after an outage. */
  advance(everyMs: number): void {
    this.#due += everyMs * Math.max(1, Math.ceil((now(this.#clock) - this.#due) / everyMs))
  }
}
