// Writes samples to the history in batches, without ever blocking a probe.
import { appendFile } from 'node:fs/promises'
import { historyLine, type SampleEvent } from '../history/history.ts'
import { noMasks, type Masks } from '../history/masks.ts'

export type Sample = Omit<SampleEvent, 'type'>
export type Emit = (sample: Sample) => void

/** The longest that a sample is buffered, and so the delay with which readers of the file see a change. */
const gatherMs = 50

export class SampleWriter {
  readonly #path: string
  readonly #masks: Masks
  #waiting: string[] = []
  #timer: NodeJS.Timeout | undefined
  #writing: Promise<void> = Promise.resolve()

  constructor(path: string, masks: Masks = noMasks) {
    this.#path = path
    this.#masks = masks
  }

  readonly emit: Emit = sample => {
    this.#waiting.push(this.#masks.line(historyLine({ type: 'sample', ...sample })))
    this.#timer ??= setTimeout(() => this.#write(), gatherMs)
  }

  /** Resolves when all samples so far are in the file. Rejects if they could not be written. */
  flush(): Promise<void> {
    this.#write()
    return this.#writing
  }

  #write(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (this.#waiting.length === 0) return
    const lines = this.#waiting.join('')
    this.#waiting = []
    // Write asynchronously, as a disk that is busy with the cluster's writes would make every probe late.
    this.#writing = this.#writing.then(() => appendFile(this.#path, lines))
    // Probing is pointless without a history, so let the process crash, which makes the run inconclusive.
    this.#writing.catch((error: Error) => {
      throw new Error(`the history cannot be written: ${error.message}`, { cause: error })
    })
  }
}

/** Rounds to 0.01 ms, which is finer than any probe can measure. */
export function rounded(ms: number): number {
  return Math.round(ms * 100) / 100
}
