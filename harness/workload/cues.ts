// Tells clients when to hold back, and when an attempt is worth making: after a fault or a step, and near a limit.
import type { LimitValues } from '../history/history.ts'
import { HistoryTail } from '../history/tail.ts'
import { now, type RunClock } from '../time/clock.ts'

/** A long history is read in parts, so that no client waits for it. */
const mostBytes = 16 * 1024 * 1024

export class Cues {
  readonly areSessionsPilingUp: () => boolean
  readonly #historyPath: string
  readonly #clock: RunClock
  /** opened only when a client is held back */
  #tail: HistoryTail | undefined
  #lastAt = -Infinity
  #stepAt = -Infinity
  #limits: LimitValues = {}

  constructor(historyPath: string, clock: RunClock, areSessionsPilingUp = (): boolean => false) {
    this.areSessionsPilingUp = areSessionsPilingUp
    this.#historyPath = historyPath
    this.#clock = clock
  }

  /** Another client was answered, or a step waits for an answer. */
  give(): void {
    this.#lastAt = now(this.#clock)
  }

  /** The time of the last cue, that of the last step that passed, and the limits of the running scenario. */
  read(): { lastAt: number; stepAt: number; limits: LimitValues } {
    this.#tail ??= new HistoryTail(this.#historyPath, { types: ['scenario', 'fault', 'step'] })
    for (const event of this.#tail.read(mostBytes)) {
      if (event.type !== 'step') this.#lastAt = Math.max(this.#lastAt, event.t)
      else if (event.outcome === 'pass') this.#stepAt = event.t
      if (event.type === 'scenario') this.#limits = event.bounds ?? this.#limits
    }
    return { lastAt: this.#lastAt, stepAt: this.#stepAt, limits: this.#limits }
  }

  close(): void {
    this.#tail?.close()
    this.#tail = undefined
  }
}
