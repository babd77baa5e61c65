// What is read while a step goes on, word for word: the step's evidence, which no scenario has to name. Whatever reads a
// console, a page or an API takes a note of it; where no step is under way, that does nothing.
import { AsyncLocalStorage } from 'node:async_hooks'

export interface Note {
  /** for people: where it was read, and what was asked there */
  title: string
  /** written only when it is kept, and without secrets */
  text(): string
  /** how a page looks by now; undefined where nothing can be shown */
  picture?(): Promise<Uint8Array | undefined>
}

const underWay = new AsyncLocalStorage<Notes>()

/** Of each place the last note counts: a command on a node, a browser's tab. */
export function note(place: unknown, taken: Note): void {
  underWay.getStore()?.take(place, taken)
}

/** A page that is given up stays open for its picture, until the step has ended; else it is closed at once. */
export async function giveUpPage(page: unknown, close: () => Promise<void>): Promise<void> {
  if (!underWay.getStore()?.holds(page, close)) await close()
}

/** The notes of one look, or of a whole step. */
class Notes {
  readonly #byPlace = new Map<unknown, Note>()
  #givenUp: { page: unknown; close: () => Promise<void> } | undefined
  #isOver = false

  get all(): Note[] {
    return [...this.#byPlace.values()]
  }

  take(place: unknown, taken: Note): void {
    // What was begun in a step may outlive it.
    if (this.#isOver) return
    this.#byPlace.delete(place)
    this.#byPlace.set(place, taken)
  }

  holds(page: unknown, close: () => Promise<void>): boolean {
    if (this.#isOver || !this.#byPlace.has(page)) return false
    // The last one alone: a step may give up many.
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

/** Takes the notes of a step that looks again and again, and keeps those of the last look that read something. */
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
      // A wait that has run out looks once more, and reads nothing.
      const [kept, dropped] = own.all.length > 0 ? [own, this.#last] : [this.#last, own]
      this.#last = kept
      dropped.end()
    }
  }

  [Symbol.dispose](): void {
    this.#last.end()
  }
}
