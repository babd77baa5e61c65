// The messages for all viewers of the dashboard. They share one list, so a slow viewer needs no buffer of its own.
import type { Change } from './change.ts'

/** Changes are sent in batches, so that the page can draw one while the next is in transit. */
const mostChanges = 2000

export class Feed {
  /** the number of the current run; message numbers start at 0 for each run */
  run = 0
  /** nothing more will come */
  over = false
  #messages: string[] = []
  readonly #waiting = new Set<() => void>()

  /** Starts showing another run, and returns its number. */
  beginRun(): number {
    this.run += 1
    this.#messages = []
    this.#wake()
    return this.run
  }

  /** Late changes of an earlier run are dropped. */
  add(run: number, changes: Change[]): void {
    if (run !== this.run) return
    for (let from = 0; from < changes.length; from += mostChanges)
      this.#messages.push(JSON.stringify(changes.slice(from, from + mostChanges)))
    if (changes.length > 0) this.#wake()
  }

  end(): void {
    this.over = true
    this.#wake()
  }

  message(number: number): string | undefined {
    return this.#messages[number]
  }

  /** Waits for the next message, for at most `mostMs`. */
  news(mostMs: number): Promise<void> {
    return new Promise(resolve => {
      const wake = (): void => {
        clearTimeout(timer)
        this.#waiting.delete(wake)
        resolve()
      }
      const timer = setTimeout(wake, mostMs)
      this.#waiting.add(wake)
    })
  }

  #wake(): void {
    for (const wake of this.#waiting) wake()
  }
}
