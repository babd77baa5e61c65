// Pauses a scenario for its audience, before each fault and after each proof. Probes and clients keep running
// meanwhile.
import type { Duration } from '../../harness/time/duration.ts'
import { HistoryTail } from '../../harness/history/tail.ts'
import type { GoneOn, HistoryWriter, PauseEvent, StepEvent } from '../../harness/history/history.ts'
import type { LeasePace } from '../../harness/leases/lease.ts'
import { paceChannel } from '../../harness/run-context.ts'
import { limited, type Deadline } from '../../harness/time/deadline.ts'
import type { Outlook } from './outlook.ts'

/** How long a fault may stay in force, including pauses for discussion. */
const usualLength: Duration = '30min'
/** The part of that time that is left for the scenario itself. */
const shareOfPeople = 1 / 2
/** A shorter pause is of no use to an audience, in ms. */
const leastMs = 5000
/** How long the operator has for a task, in ms: less than the people's share of a fault. */
const taskMs = 600_000

type Next = Parameters<LeasePace['before']>[0]

export class Pace implements LeasePace {
  readonly usualLength = usualLength
  readonly #history: HistoryWriter
  readonly #tail: HistoryTail
  readonly #limit: Deadline
  readonly #outlook: Outlook
  #pauses = 0
  #waiting: Promise<GoneOn> | undefined
  /** the steps in progress */
  readonly #underway = new Set<string>()
  /** the assertions that held since the last pause */
  #shown: Pick<StepEvent, 'title' | 'stage'>[] = []

  constructor(options: {
    historyPath: string
    history: HistoryWriter
    /** the deadline, which stops during a pause */
    limit: Deadline
    outlook: Outlook
  }) {
    this.#history = options.history
    // Skip the history of earlier scenarios.
    this.#tail = new HistoryTail(options.historyPath, { last: 1 })
    this.#limit = options.limit
    this.#outlook = options.outlook
  }

  /** Faults that are injected together share one pause. */
  async before(next: Next): Promise<void> {
    const promised = this.#outlook.after(next)
    if (this.#waiting) return void (await this.#waiting)
    this.#follow()
    // A pause would make the steps in progress miss their limits.
    if (this.#underway.size > 0 || (next.does === 'heal' && this.#shown.length === 0)) return
    const limitMs = next.leftMs * shareOfPeople
    if (limitMs < leastMs) return
    await this.#wait({
      ...(next.does === 'fault'
        ? { at: 'fault', title: next.fault.title }
        : { at: 'proof', title: this.#lead ?? '', ...(next.id === undefined ? {} : { undoes: next.id }) }),
      promised,
      limitMs,
      signal: next.signal,
    })
  }

  /** Asks the operator to do something. Resolves with whether a person then continued the run. */
  async ask(task: string): Promise<boolean> {
    const by = await this.#wait({ at: 'task', title: task, promised: [], limitMs: taskMs })
    return by === 'terminal' || by === 'board'
  }

  /** After the last proof. */
  async atTheEnd(): Promise<void> {
    this.#follow()
    const title = this.#lead
    if (title !== undefined) await this.#wait({ at: 'proof', title, promised: [], limitMs: Infinity })
  }

  close(): void {
    this.#tail.close()
  }

  /** The first piece of evidence. The result of an action is preferred to its command's output. */
  get #lead(): string | undefined {
    return (this.#shown.find(({ stage }) => stage !== 'fault' && stage !== 'heal') ?? this.#shown[0])?.title
  }

  #follow(): void {
    for (const event of this.#tail.read()) {
      if (event.type !== 'step') continue
      if (event.phase === 'begin') this.#underway.add(event.step)
      else {
        this.#underway.delete(event.step)
        if (event.outcome === 'pass') this.#shown.push(event)
      }
    }
  }

  #wait(about: {
    at: PauseEvent['at']
    title: string
    undoes?: string
    promised: string[]
    limitMs: number
    signal?: AbortSignal
  }): Promise<GoneOn> {
    const { limitMs, signal, ...told } = about
    this.#pauses += 1
    const pause = String(this.#pauses)
    this.#shown = []
    this.#waiting = (async () => {
      using _ = this.#limit.stopClock()
      this.#history.append({
        type: 'pause',
        pause,
        phase: 'begin',
        ...told,
        ...(Number.isFinite(limitMs) ? { limitMs: Math.round(limitMs) } : {}),
      })
      const by = await goneOn(limitMs, this.#limit.signal, signal)
      this.#history.append({ type: 'pause', pause, phase: 'end', by })
      return by
    })().finally(() => {
      this.#waiting = undefined
    })
    return this.#waiting
  }
}

/** Who or what ended the pause. */
async function goneOn(limitMs: number, ...ended: (AbortSignal | undefined)[]): Promise<GoneOn> {
  const people = new BroadcastChannel(paceChannel)
  using limit = limited(limitMs, ...ended)
  try {
    return await new Promise(resolve => {
      const end = (): void => resolve(limit.expired ? 'limit' : 'end of the run')
      limit.signal.addEventListener('abort', end, { once: true })
      if (limit.signal.aborted) end()
      people.onmessage = ({ data }: MessageEvent<GoneOn>) => resolve(data)
    })
  } finally {
    people.close()
  }
}
