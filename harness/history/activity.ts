// Records what the runner is doing between steps, and why a wait goes on. Only live views read this; no check does.
import { messageOf } from '../text/error-text.ts'
import type { PollResult } from '../time/eventually.ts'
import { repairLines } from '../repair-text.ts'
import { Unreadable } from '../unreadable.ts'
import type { HistoryWriter } from './history.ts'
import type { ActivityNote } from './schema/progress-samples.ts'

export const activityProbe = 'activity'
export const scheduleProbe = 'schedule'

/** By the id that the history records. */
export const activityTitles = {
  preconditions: 'checking the cluster before the scenario starts',
  calibration: "measuring the target's commands",
  health: 'waiting for a healthy cluster',
  recorders: 'recording the state of the healthy cluster',
  baseline: 'measuring how the healthy cluster serves clients',
  hold: 'keeping the fault for its planned time',
  notice: 'keeping the fault until the cluster notices it',
  service: 'keeping the fault until clients are served',
  failover: 'keeping the fault until the probes confirm the failover',
  degraded: 'keeping the fault to watch the degraded cluster',
  standbys: 'keeping the fault until the standbys follow the primary',
  reboot: 'watching the cluster while the node reboots',
  survivors: 'reading the surviving nodes',
  undo: "undoing the scenario's changes",
  recovery: 'waiting for the probes to confirm the recovery',
  writes: 'waiting for a write to be acknowledged',
  'read-back': 'reading back the test data',
  evidence: 'collecting the evidence',
  comparison: 'waiting for the pages and commands to show the same as before',
  cleanup: 'removing the test data',
  repair: "checking that the nodes' services run as before",
}
export type Activity = keyof typeof activityTitles

type Writer = Pick<HistoryWriter, 'append'>
export type Poll<T> = (signal: AbortSignal) => Promise<PollResult<T>>

/** The activity lasts until the result is disposed of. Activities may nest and overlap. */
export function doing(history: Writer, id: Activity): Disposable {
  note(history, { id, phase: 'begin' })
  return { [Symbol.dispose]: () => note(history, { id, phase: 'end' }) }
}

/** Most waits are over sooner, and nobody reads faster. */
const reasonEveryMs = 2000

/** The same poll, which now records why the step or activity with this id goes on, whenever that changes. */
export function notingWhy<T>(history: Writer, id: string, poll: Poll<T>): Poll<T> {
  return withReasons(poll, { firstMs: reasonEveryMs, everyMs: reasonEveryMs }, why =>
    // A shortened text could end in half a secret, which no redaction would find.
    note(history, { id, observed: why }),
  )
}

/** The same poll, which tells why it is not satisfied if the reason is new, at most at these intervals. */
export function withReasons<T>(
  poll: Poll<T>,
  { firstMs, everyMs }: { firstMs: number; everyMs: number },
  tell: (why: string) => void,
): Poll<T> {
  let dueAt = performance.now() + firstMs
  let told: string | undefined
  const remind = (why: string): void => {
    if (performance.now() < dueAt || why === told) return
    told = why
    dueAt = performance.now() + everyMs
    tell(why)
  }
  return async signal => {
    const result = await poll(signal).catch((error: unknown) => {
      if (!signal.aborted) remind(error instanceof Unreadable ? error.message : messageOf(error))
      throw error
    })
    if (!result.satisfied) remind(result.observed)
    return result
  }
}

/** A wait may last minutes, so its reader learns sooner what to add to the target file. In ms. */
const repairAfterMs = 20_000

/** Records how to make a fact readable, once for each fact. */
export class RepairNotes {
  readonly #history: Writer
  readonly #noted = new Set<string>()

  constructor(history: Writer) {
    this.#history = history
  }

  /** The same poll, which notes a repair once its answers have been unreadable for a while. */
  during<T>(id: string, poll: Poll<T>): Poll<T> {
    let since: number | undefined
    return signal =>
      poll(signal).then(
        result => {
          since = undefined
          return result
        },
        (error: unknown) => {
          if (error instanceof Unreadable && performance.now() - (since ??= performance.now()) >= repairAfterMs)
            this.note(id, error)
          throw error
        },
      )
  }

  note(id: string, error: Unreadable): void {
    const fresh = [error, ...error.others].filter(one => one.repair && !this.#noted.has(one.fact ?? one.message))
    for (const { fact, message } of fresh) this.#noted.add(fact ?? message)
    const lines = [...fresh.map(({ message }) => message), ...repairLines(fresh)]
    if (lines.length > 0) note(this.#history, { id, repair: lines.join('\n') })
  }
}

function note(history: Writer, value: ActivityNote): void {
  try {
    history.append({ type: 'sample', probe: activityProbe, value })
  } catch {
    // A full disk must not prevent a heal.
  }
}
