// Tracks the steps and the runner's activities that are in progress, for the live terminal view and the dashboard.
import { activityProbe, activityTitles, type Activity } from '../harness/history/activity.ts'
import type { HistoryEvent, StepEvent } from '../harness/history/history.ts'
import { cutAtWord } from '../harness/text/gist.ts'
import { oneLine } from './redact.ts'

export type Task = {
  id: string
  /** when it began */
  t: number
  /** why its wait goes on */
  observed?: string
} & ({ step: StepEvent; activity?: never } | { activity: Activity; step?: never })

/** A reason may quote a command's output. Redact it first. */
export function briefly(observed: string): string {
  return cutAtWord(oneLine(observed), 200)
}

export class Underway {
  #tasks: Task[] = []

  /** The innermost one. It is the same object until something about it changes. */
  get current(): Task | undefined {
    return this.#tasks.at(-1)
  }

  take(event: HistoryEvent): void {
    const { t } = event
    if (event.type === 'scenario') this.#tasks = []
    // A test plan's numbered step only encloses others.
    else if (event.type === 'step' && !event.planStep) this.#change({ id: event.step, t, step: event }, event.phase)
    else if (event.type === 'sample' && event.probe === activityProbe) {
      const { id, phase, observed } = (event.value ?? {}) as Record<string, unknown>
      if (typeof observed === 'string')
        this.#tasks = this.#tasks.map(one => (one.id === id ? { ...one, observed } : one))
      else if (isActivity(id)) this.#change({ id, t, activity: id }, phase)
    }
  }

  /** An activity that begins again while it lasts keeps its first time. */
  #change(task: Task, phase: unknown): void {
    const index = this.#tasks.findLastIndex(({ id }) => id === task.id)
    if (phase === 'begin') this.#tasks.push(this.#tasks[index] ?? task)
    else if (index >= 0) this.#tasks.splice(index, 1)
  }
}

function isActivity(id: unknown): id is Activity {
  return typeof id === 'string' && Object.hasOwn(activityTitles, id)
}
