// How long an ordinary process waits for a processor of this host: a twin's servers do, and our own consoles and pages,
// while the doors' probes, at a higher priority, are in time. It is tried, since twin and harness outweigh others where they
// have a share of their own.
import { once } from 'node:events'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { codeEnding } from '../host/code-ending.ts'

/** What a twin's server needs to answer, in ms of processor time: `ha_status`, measured. */
const answerMs = 50

/** A burst is soon over: what counts is the mean of so many trials, one a second. */
const trialsKept = 10

export class Crowd {
  readonly #waits: number[] = []

  /** What a trial of crowd-worker.ts told. */
  tell(waitShare: number): void {
    this.#waits.push(waitShare)
    if (this.#waits.length > trialsKept) this.#waits.shift()
  }

  /** How much later than alone an answer comes, in ms. */
  waitMs(): number {
    return (answerMs * this.#waits.reduce((sum, share) => sum + share, 0)) / trialsKept
  }
}

/** Tries until told to stop. It has to start before this thread raises its priority, which it would inherit. */
export function watchCrowd(signal: AbortSignal): Crowd {
  const crowd = new Crowd()
  const worker = new Worker(join(import.meta.dirname, `crowd-worker${codeEnding}`))
  worker.on('message', (share: number) => crowd.tell(share))
  void once(signal, 'abort').then(() => worker.terminate())
  return crowd
}
