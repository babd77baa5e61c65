// Says how far a run is, and how long the rest should take.

export class Progress {
  readonly #expectedMs: readonly number[]
  readonly #began: number
  #ended = 0
  #since: number

  /** `expectedMs` has one entry for each scenario, which is 0 if it will be skipped. */
  constructor(expectedMs: readonly number[], t: number) {
    this.#expectedMs = expectedMs
    this.#began = t
    this.#since = t
  }

  scenarioEnded(t: number): void {
    this.#ended += 1
    this.#since = t
  }

  /** `scenario 3 of 25, about 40 min left`; undefined if none is running. Ended ones correct the estimate. */
  say(t: number): string | undefined {
    const toRun = (all: readonly number[]): number[] => all.filter(ms => ms > 0)
    const done = toRun(this.#expectedMs.slice(0, this.#ended))
    const [current, ...later] = toRun(this.#expectedMs.slice(this.#ended))
    if (current === undefined) return undefined
    const pace = (this.#since - this.#began + current) / (sum(done) + current)
    const leftMs = Math.max(0, current * pace - (t - this.#since)) + sum(later) * pace
    const left = leftMs > 0 ? `about ${sayMinutes(leftMs)} left` : 'taking longer than expected'
    const total = done.length + 1 + later.length
    return total > 1 ? `scenario ${done.length + 1} of ${total}, ${left}` : left
  }
}

/** `40 s`, `12 min` or `2 h 5 min` */
export function sayMinutes(ms: number): string {
  if (ms <= 90_000) return `${Math.ceil(ms / 10_000) * 10} s`
  const minutes = Math.round(ms / 60_000)
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`
}

function sum(all: number[]): number {
  return all.reduce((total, ms) => total + ms, 0)
}
