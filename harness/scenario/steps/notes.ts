// Collects what a step reads, verbatim, as its evidence. Code that reads a console, page or API calls `note()`, which
// does nothing outside a step.
import { AsyncLocalStorage } from 'node:async_hooks'

export interface Note {
  /** where it was read, and the command or request */
  title: string
  /** Called only if the note is kept. Must not contain secrets. */
  text(): string
  /** Whether this line of the text is one that the step has judged. */
  isJudged?: ((line: string) => boolean) | undefined
  /** A screenshot of the page as it is now, or undefined if there is none. */
  picture?(): Promise<Uint8Array | undefined>
}

const underWay = new AsyncLocalStorage<Notes>()

/** Adds a note to the current step. It replaces any earlier note for the same `place`, such as a browser tab. */
export function note(place: unknown, taken: Note): void {
  underWay.getStore()?.take(place, taken)
}

/** Marks the lines that the current poll has judged, in those of its notes that are not marked yet. */
export function markJudged(patterns: readonly RegExp[]): void {
  underWay.getStore()?.mark(line => patterns.some(pattern => line.search(pattern) >= 0))
}

/** Closes a page. If the current step has a note of it, the page stays open for a screenshot until the step ends. */
export async function giveUpPage(page: unknown, close: () => Promise<void>): Promise<void> {
  if (!underWay.getStore()?.holds(page, close)) await close()
}

/** The notes of one poll, or of a step that does not poll. */
class Notes {
  readonly #byPlace = new Map<unknown, Note>()
  #givenUp: { page: unknown; close: () => Promise<void> } | undefined
  #isOver = false

  get all(): Note[] {
    return [...this.#byPlace.values()]
  }

  take(place: unknown, taken: Note): void {
    // Work that a step started may outlive the step.
    if (this.#isOver) return
    this.#byPlace.delete(place)
    this.#byPlace.set(place, taken)
  }

  mark(isJudged: (line: string) => boolean): void {
    for (const [place, taken] of this.#byPlace) this.#byPlace.set(place, { isJudged, ...taken })
  }

  holds(page: unknown, close: () => Promise<void>): boolean {
    if (this.#isOver || !this.#byPlace.has(page)) return false
    // Keep only the last page open, as a step may abandon many.
    this.#closeGivenUp()
    this.#givenUp = { page, close }
    return true
  }

  end(): void {
    this.#isOver = true
    this.#closeGivenUp()
    this.#byPlace.clear()
  }

  #closeGivenUp(): void {
    if (!this.#givenUp) return
    const { page, close } = this.#givenUp
    this.#givenUp = undefined
    this.#byPlace.delete(page)
    void close().catch(() => undefined)
  }
}

/** Collects the notes of a polling step, and keeps those of the last poll that read anything. */
export class NoteTaker implements Disposable {
  #last = new Notes()

  /** In the order in which they were taken. */
  get notes(): Note[] {
    return this.#last.all
  }

  async during<T>(observe: () => Promise<T>): Promise<T> {
    const own = new Notes()
    try {
      return await underWay.run(own, observe)
    } finally {
      // After a timeout, the final poll may have read nothing.
      const [kept, dropped] = own.all.length > 0 ? [own, this.#last] : [this.#last, own]
      this.#last = kept
      dropped.end()
    }
  }

  [Symbol.dispose](): void {
    this.#last.end()
  }
}

/** Keeps what it reads out of the evidence of the step around it. */
export async function unnoted<T>(read: () => Promise<T>): Promise<T> {
  using discarded = new NoteTaker()
  return await discarded.during(read)
}
