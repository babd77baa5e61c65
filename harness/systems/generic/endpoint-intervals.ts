// Runs an endpoint's command less often once the calibration has found it too costly.
import type { LimitValues } from '../../history/history.ts'
import type { Calibration } from '../../history/schema/machine-samples.ts'
import { HistoryTail } from '../../history/tail.ts'
import type { Sampler } from '../../probes/client.ts'
import { calibrationProbe } from './sampler/pace.ts'
import { endpointEveryMs } from './sampler/slowing.ts'

export class EndpointIntervals {
  /** until the calibration has been read; there is one for the whole run */
  #tail: HistoryTail | undefined
  readonly #everyMs = new Map<string, number>()

  constructor(historyPath: string, signal: AbortSignal) {
    this.#tail = new HistoryTail(historyPath, { probes: [calibrationProbe] })
    signal.addEventListener('abort', () => this.#close(), { once: true })
  }

  /** Passes on only as many ticks as the command with this key can afford, or as the scenario's limits need. */
  slowing(key: string, sampler: Sampler, limitsNow: () => LimitValues): Sampler {
    let skipped = 0
    return tick => {
      this.#read()
      skipped += 1
      const nextGapMs = (skipped + 1) * endpointEveryMs
      if (nextGapMs <= (this.#everyMs.get(key) ?? 0) && nextGapMs <= shortestOf(limitsNow())) return
      skipped = 0
      sampler(tick)
    }
  }

  #read(): void {
    const samples = this.#tail?.read().filter(event => event.type === 'sample') ?? []
    for (const { key, slowed } of samples.map(({ value }) => value as Calibration))
      if (slowed) this.#everyMs.set(key, Math.max(slowed.everyMs, this.#everyMs.get(key) ?? 0))
    if (samples.length > 0 && this.#tail?.unread === 0) this.#close()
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
