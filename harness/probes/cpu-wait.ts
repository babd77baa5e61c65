// Measures how long a normal process waits for a CPU on the test host. Such waits delay a twin's servers and Haywire's
// consoles and pages, even while the high-priority endpoint probes run on time. The system load would not show this,
// because the twin and Haywire may have their own CPU share.
import { once } from 'node:events'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { codeEnding } from '../host/code-ending.ts'

/** The CPU time that a twin's server needs for one answer, as measured with `ha_status`. */
const answerMs = 50

/** Average over this many one-second trials, so that a short burst does not count. */
const trialsKept = 10

export class Crowd {
  readonly #waits: number[] = []

  /** Adds the result of one trial from crowd-worker.ts. */
  tell(waitShare: number): void {
    this.#waits.push(waitShare)
    if (this.#waits.length > trialsKept) this.#waits.shift()
  }

  /** How much longer an answer takes than on an idle host. */
  waitMs(): number {
    return (answerMs * this.#waits.reduce((sum, share) => sum + share, 0)) / trialsKept
  }
}

/** Measures until `signal` aborts. Call it before this thread raises its priority, which the worker would inherit. */
export function watchCrowd(signal: AbortSignal): Crowd {
  const crowd = new Crowd()
  const worker = new Worker(join(import.meta.dirname, `cpu-wait-worker${codeEnding}`))
  worker.on('message', (share: number) => crowd.tell(share))
  void once(signal, 'abort').then(() => worker.terminate())
  return crowd
}
