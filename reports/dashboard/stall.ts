// Detects a write stall while it happens: clients keep writing, but nothing is acknowledged.
import type { OpEvent } from '../../harness/history/history.ts'

/** The same rule as in the checks: a stall lasts at least a second, and five times the usual gap between writes. */
const stall = { leastMs: 1000, timesUsual: 5 }
const recentGaps = 21

export class WriteStall {
  #gaps: number[] = []
  #acknowledgedT: number | undefined
  /** of the first write that failed or has waited since the last acknowledgement */
  #waitingT: number | undefined
  #inFlight = 0
  #lastT = 0

  take({ t, phase }: Pick<OpEvent, 't' | 'phase'>): void {
    this.#lastT = t
    this.#inFlight = Math.max(0, this.#inFlight + (phase === 'invoke' ? 1 : -1))
    if (phase !== 'ok') {
      this.#waitingT ??= t
      return
    }
    if (this.#acknowledgedT !== undefined) this.#gaps = [...this.#gaps, t - this.#acknowledgedT].slice(-recentGaps)
    this.#acknowledgedT = t
    this.#waitingT = this.#inFlight > 0 ? t : undefined
  }

  /** The start of the stall that is going on at `t`, if there is one. */
  since(t: number): number | undefined {
    if (this.#waitingT === undefined || t - this.#waitingT <= stall.leastMs) return undefined
    const usualMs = this.#gaps.toSorted((a, b) => a - b)[this.#gaps.length >> 1] ?? 0
    const limitMs = Math.max(stall.leastMs, stall.timesUsual * usualMs)
    const stillTrying = this.#inFlight > 0 || t - this.#lastT <= limitMs
    return stillTrying && t - this.#waitingT > limitMs ? this.#waitingT : undefined
  }
}
