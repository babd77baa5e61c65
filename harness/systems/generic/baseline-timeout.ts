// The timeout of a command that changes data. It cannot be tried beforehand, so its first successes are measured.
import type { CommandExit } from '../../host/commands.ts'
import { timeoutFor } from './sampler/pace.ts'

/** The quickest of these counts, so that neither a cold start nor an early fault lengthens the timeout. */
const measuredRuns = 5

export class BaselineTimeout {
  readonly #usualMs: number
  readonly #tookMs: number[] = []

  constructor(usualMs: number) {
    this.#usualMs = usualMs
  }

  async run(command: (limitMs: number) => Promise<CommandExit>): Promise<CommandExit> {
    const started = performance.now()
    const ended = await command(timeoutFor(this.#tookMs.length > 0 ? Math.min(...this.#tookMs) : 0, this.#usualMs))
    if (ended.code === 0 && this.#tookMs.length < measuredRuns) this.#tookMs.push(performance.now() - started)
    return ended
  }
}
