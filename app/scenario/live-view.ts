// The running scenario as the checks will see it, so that the runner waits for the evidence that they need.
import { scenariosOf, type ScenarioView } from '../../harness/check.ts'
import { endOfHistory, readHistory, type HistoryEvent } from '../../harness/history/history.ts'
import { HistoryTail } from '../../harness/history/tail.ts'
import { eventually, NotObserved, type PollResult } from '../../harness/time/eventually.ts'

export interface EvidenceWait {
  /** After this long the scenario goes on, and the checks say what is missing. */
  capMs: number
  signal: AbortSignal
  /** the most CPU time that the wait may use, as a share of a core: a long history is read less often */
  cpuShare?: number
}

export class LiveView implements Disposable {
  readonly #tail: HistoryTail
  readonly #events: HistoryEvent[]
  #view: ScenarioView | undefined
  #hasNewEvents = false
  #wasReadInThisTurn = false

  /** Create it before the scenario's first event. */
  constructor(historyPath: string) {
    // Only the run's own event, which names the system and its nodes.
    this.#events = readHistory(historyPath, { after: endOfHistory(historyPath) })
    this.#tail = new HistoryTail(historyPath, { last: 1 })
  }

  /**
   * Analysing a view blocks the workload's clients, and new samples arrive meanwhile. So the view takes in samples,
   * even this process's own, only once for each timer or I/O callback. Several questions in a row cost one analysis.
   */
  read(): ScenarioView {
    for (const event of this.#tail.read()) {
      this.#events.push(event)
      this.#hasNewEvents = true
      if (event.type !== 'sample') this.#view = undefined
    }
    if (!this.#view || (this.#hasNewEvents && !this.#wasReadInThisTurn)) {
      this.#view = scenariosOf(this.#events.sort((a, b) => a.t - b.t)).at(-1)
      this.#hasNewEvents = false
    }
    this.#wasReadInThisTurn = true
    // This runs once no promise callback is left.
    queueMicrotask(() => process.nextTick(() => (this.#wasReadInThisTurn = false)))
    if (!this.#view) throw new Error('the scenario has not begun')
    return this.#view
  }

  /** Resolves with whether the history showed it in time. */
  async until(shows: (view: ScenarioView) => boolean, wait: EvidenceWait): Promise<boolean> {
    const { capMs, signal, cpuShare = 0.1 } = wait
    let due = 0
    const observe = async (): Promise<PollResult<undefined>> => {
      const began = performance.now()
      const isDue = began >= due
      const satisfied = isDue && shows(this.read())
      if (isDue) due = began + this.costOfLook(began) / cpuShare
      return { value: undefined, satisfied, observed: 'not yet' }
    }
    try {
      await eventually('evidence', observe, { within: `${Math.max(1, Math.ceil(capMs))}ms`, every: '500ms', signal })
      return true
    } catch (error) {
      if (error instanceof NotObserved && !error.unseen) return false
      throw error
    }
  }

  /** In ms. A virtual clock stands still during a look, so a simulation puts an estimate in its place. */
  costOfLook(began: number): number {
    return performance.now() - began
  }

  [Symbol.dispose](): void {
    this.#tail.close()
  }
}
