// Says how far a run is, and how long the rest should take.

export interface Estimate {
  /** of the scenario */
  id: string
  /** 0 if it will be skipped */
  expectedMs: number
  /** how long its cluster takes to start, if that is still to do */
  startMs?: number
}

/** An estimate is a typical time, which many healthy runs exceed a little. */
const overdueFactor = 1.5

export class Progress {
  readonly #workers: number
  readonly #estimates = new Map<string, Estimate>()
  readonly #ended = new Set<string>()
  readonly #passed = { tookMs: 0, expectedMs: 0 }

  constructor(workers = 1) {
    this.#workers = workers
  }

  /** The scenarios that are not skipped, in order. */
  get scenarios(): Estimate[] {
    return [...this.#estimates.values()].filter(({ expectedMs }) => expectedMs > 0)
  }

  /** Adds scenarios that are still to run. One that is known already, such as a rerun, keeps its number. */
  expect(estimates: readonly Estimate[]): void {
    for (const one of estimates) {
      this.#estimates.set(one.id, one)
      this.#ended.delete(one.id)
    }
  }

  /** Only a pass corrects the estimate: any other scenario may have ended early, or waited for a timeout. */
  ended({ id, verdict }: { id: string; verdict: string }, tookMs: number): void {
    this.#ended.add(id)
    if (verdict !== 'pass') return
    this.#passed.tookMs += tookMs
    this.#passed.expectedMs += this.#estimates.get(id)?.expectedMs ?? tookMs
  }

  /** `scenario 3 of 25, about 40 min left`, for the first of `own` that has not ended and has run for `sinceMs`. */
  say(own: readonly string[], sinceMs: number): string | undefined {
    const all = this.scenarios
    const open = all.filter(({ id }) => !this.#ended.has(id))
    const current = open.find(({ id }) => own.includes(id))
    if (!current) return undefined
    const pace = (this.#passed.tookMs + current.expectedMs) / (this.#passed.expectedMs + current.expectedMs)
    const ownMs = Math.max(0, current.expectedMs * pace - sinceMs)
    const othersMs = sum(open.map(one => (one === current ? 0 : one.expectedMs * pace + (one.startMs ?? 0))))
    const leftMs = Math.max(ownMs, (ownMs + othersMs) / this.#workers)
    const isOverdue = sinceMs > overdueFactor * current.expectedMs * Math.max(1, pace)
    const late = isOverdue ? 'taking longer than expected' : 'expected to end soon'
    const left = leftMs > 0 ? `about ${sayMinutes(leftMs)} left` : late
    return all.length > 1 ? `scenario ${all.indexOf(current) + 1} of ${all.length}, ${left}` : left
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
