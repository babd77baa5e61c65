// Lets callers wait for an event, and wakes them when it happens.

export class Waiters<Event> {
  readonly #waiting = new Set<(event: Event) => void>()

  /** Resolves at the first event that `isMeant` accepts. Rejects with the signal's reason. */
  wait(signal: AbortSignal, isMeant: (event: Event) => boolean = () => true): Promise<void> {
    return new Promise((resolve, reject) => {
      const observe = (event: Event): void => {
        if (!isMeant(event)) return
        end()
        resolve()
      }
      const stop = (): void => {
        end()
        reject(signal.reason as Error)
      }
      const end = (): void => {
        this.#waiting.delete(observe)
        signal.removeEventListener('abort', stop)
      }
      if (signal.aborted) return stop()
      signal.addEventListener('abort', stop, { once: true })
      this.#waiting.add(observe)
    })
  }

  wake(event: Event): void {
    for (const observe of this.#waiting) observe(event)
  }
}
