// What every viewer of a board gets, in the order in which it became known. Each reads it at his own pace, so nothing is
// kept for one who does not read.
import type { Change } from './change.ts'

/** A message of that many changes is drawn while the next one is on its way. */
const mostChanges = 2000

export class Feed {
  /** counts the runs that were shown: a message's number is one of its run */
  run = 0
  /** nothing more will come */
  over = false
  #messages: string[] = []
  readonly #waiting = new Set<() => void>()

  /** Another run is shown from now on: returns its number. */
  beginRun(): number {
    this.run += 1
    this.#messages = []
    this.#wake()
    return this.run
  }

  /** What comes late of a run that is no longer shown is left out. */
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

  /** Waits for the next message, and no longer than that. */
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
