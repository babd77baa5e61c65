// Runs an endpoint's command one at a time until it is calibrated, and then less often if it is too costly.
import type { LimitValues } from '../../history/history.ts'
import type { Calibration } from '../../history/schema/machine-samples.ts'
import { HistoryTail } from '../../history/tail.ts'
import type { Sampler } from '../../probes/client.ts'
import { now, type RunClock } from '../../time/clock.ts'
import { calibrationProbe } from './sampler/pace.ts'
import { endpointEveryMs } from './sampler/slowing.ts'

export class EndpointIntervals {
  /** until the run's calibration, or else its first fault, has been read */
  #tail: HistoryTail | undefined
  readonly #clock: RunClock
  readonly #everyMs = new Map<string, number>()

  constructor(historyPath: string, { clock, signal }: { clock: RunClock; signal: AbortSignal }) {
    this.#clock = clock
    this.#tail = new HistoryTail(historyPath, { probes: [calibrationProbe], types: ['fault'] })
    signal.addEventListener('abort', () => this.#close(), { once: true })
  }

  /** Passes on only as many ticks as the command with this key can afford, or as the scenario's limits need. */
  slowing(key: string, sampler: Sampler, limitsNow: () => LimitValues): Sampler {
    let skipped = 0
    let restsUntil = 0
    return tick => {
      this.#read()
      // Before the calibration there is no fault, and copies that compete for the CPU would spoil its measurement.
      if (this.#tail && tick.t < restsUntil) return
      skipped += 1
      const nextGapMs = (skipped + 1) * endpointEveryMs
      if (nextGapMs <= (this.#everyMs.get(key) ?? 0) && nextGapMs <= shortestOf(limitsNow())) return
      skipped = 0
      restsUntil = Infinity
      sampler(tick, () => (restsUntil = 2 * now(this.#clock) - tick.t))
    }
  }

  #read(): void {
    const events = this.#tail?.read() ?? []
    const samples = events.filter(event => event.type === 'sample')
    for (const { key, slowed } of samples.map(({ value }) => value as Calibration))
      if (slowed) this.#everyMs.set(key, Math.max(slowed.everyMs, this.#everyMs.get(key) ?? 0))
    if (events.length > 0 && this.#tail?.unread === 0) this.#close()
  }

  #close(): void {
    this.#tail?.close()
    this.#tail = undefined
  }
}

/** An interruption that is over its limit must not fit between two samples. */
function shortestOf({ outageMs = Infinity, readGapMs = Infinity, recoveryGapMs = Infinity }: LimitValues): number {
  return Math.min(outageMs, readGapMs, recoveryGapMs)
}
