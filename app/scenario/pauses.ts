// Makes a scenario wait until a person continues it or answers a question. Probes and clients keep running meanwhile.
import { randomBytes } from 'node:crypto'
import type { GoneOn, HistoryWriter, PauseEvent } from '../../harness/history/history.ts'
import { openLeases, type Journal } from '../../harness/leases/journal.ts'
import { message } from '../../harness/message.ts'
import { NotAttested, type Answer, type Question } from '../../harness/person.ts'
import { paceChannel } from '../../harness/run-context.ts'
import { limited, stopClocks } from '../../harness/time/deadline.ts'
import { roughly } from '../../reports/say.ts'

/** A question, with the id of the pause that waits for its answer. */
export type OpenQuestion = Question & { pause: string }
/** Sent to the presenter when a question opens, and without one when it closes. */
export type ToPresenter = { question: OpenQuestion | null }
/** Ends a pause. Only an answer with its id ends a question. */
export type FromPresenter = GoneOn | { pause: string; answer: Answer }

export type Pause = Pick<PauseEvent, 'at' | 'title' | 'expected' | 'undoes' | 'promised'> & { limitMs: number }

/** A run whose person has left must end, and release its cluster. */
const longestQuestionMs = 30 * 60_000
/** The part of the time until a fault's deadline that a question may take. The rest is for healing it. */
const shareOfQuestion = 0.9

export class Pauses {
  readonly #history: HistoryWriter
  readonly #journal: Journal
  readonly #scenario: AbortSignal
  #lastQuestion: Promise<unknown> = Promise.resolve()

  /** The timeouts behind the scenario's signal stop during every pause. */
  constructor({ history, journal }: { history: HistoryWriter; journal: Journal }, scenario: AbortSignal) {
    this.#history = history
    this.#journal = journal
    this.#scenario = scenario
  }

  /** Waits until the presenter continues, the limit is reached, or the scenario ends. */
  async forAudience(pause: Pause, signal?: AbortSignal): Promise<void> {
    using _ = stopClocks(this.#scenario)
    await this.#wait(pause, [this.#scenario, signal])
  }

  /** Asks one question at a time. It outlasts the scenario, because a person may have to undo a fault after Ctrl-C. */
  async ask(question: Question, signal: AbortSignal): Promise<Answer> {
    using _ = stopClocks(this.#scenario, signal)
    const answer = this.#lastQuestion.then(() => this.#askNow(question, signal))
    this.#lastQuestion = answer.catch(() => undefined)
    return await answer
  }

  async #askNow(question: Question, signal: AbortSignal): Promise<Answer> {
    signal.throwIfAborted()
    const { text: title, expected, task } = question
    const limitMs = Math.min(longestQuestionMs, this.#untilDeadlineMs(question) * shareOfQuestion)
    const ended = await this.#wait({ at: task ? 'task' : 'question', title, expected, limitMs }, [signal], question)
    if (typeof ended === 'object') return ended
    signal.throwIfAborted()
    throw new NotAttested(message('reason.answer-missing', 'nobody answered within {time}', { time: roughly(limitMs) }))
  }

  /** An answer after a fault has been undone would prove nothing, but a task that undoes one is never too late. */
  #untilDeadlineMs({ task }: Question): number {
    const open = openLeases(this.#journal.read())
    if (task && open.some(({ phase }) => phase === 'healing')) return Infinity
    const nowNs = process.hrtime.bigint()
    return Math.max(0, Math.min(...open.map(({ deadlineNs }) => Number(deadlineNs - nowNs) / 1e6)))
  }

  async #wait(
    { limitMs, ...about }: Pause,
    signals: (AbortSignal | undefined)[],
    question?: Question,
  ): Promise<GoneOn | Answer> {
    const pause = randomBytes(4).toString('hex')
    const presenter = new BroadcastChannel(paceChannel)
    using limit = limited(limitMs, ...signals)
    try {
      const length = Number.isFinite(limitMs) && { limitMs: Math.round(limitMs) }
      this.#history.append({ type: 'pause', pause, phase: 'begin', ...about, ...length })
      if (question) presenter.postMessage({ question: { ...question, pause } } satisfies ToPresenter)
      const ended = await new Promise<GoneOn | Answer>(resolve => {
        const end = (): void => resolve(limit.expired ? 'limit' : 'end of the run')
        limit.signal.addEventListener('abort', end, { once: true })
        if (limit.signal.aborted) end()
        presenter.onmessage = ({ data }: MessageEvent<FromPresenter>) => {
          if (typeof data === 'string' && !question) resolve(data)
          if (typeof data === 'object' && data.pause === pause) resolve(data.answer)
        }
      })
      this.#history.append({ type: 'pause', pause, phase: 'end', by: typeof ended === 'string' ? ended : ended.via })
      return ended
    } finally {
      if (question) presenter.postMessage({ question: null } satisfies ToPresenter)
      presenter.close()
    }
  }
}
