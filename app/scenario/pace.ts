// Pauses a scenario for its audience, before each fault and after each proof.
import { HistoryTail } from '../../harness/history/tail.ts'
import type { StepEvent } from '../../harness/history/history.ts'
import type { LeasePace } from '../../harness/leases/lease.ts'
import type { Outlook } from './outlook.ts'
import type { Pause, Pauses } from './pauses.ts'
import { attendedLength } from '../../harness/leases/limits.ts'

/** The part of that time that is left for the scenario itself. */
const shareOfPeople = 1 / 2
/** A shorter pause is of no use to an audience, in ms. */
const leastMs = 5000

type Next = Parameters<LeasePace['before']>[0]

/** For a scenario that waits only for answers: its faults may last as long, but it has no pauses for an audience. */
export const unhurried: LeasePace = { usualLength: attendedLength, before: async () => undefined }

export class Pace implements LeasePace {
  readonly usualLength = attendedLength
  readonly #pauses: Pauses
  readonly #tail: HistoryTail
  readonly #outlook: Outlook
  #waiting: Promise<void> | undefined
  /** the steps in progress */
  readonly #underway = new Set<string>()
  /** the assertions that held since the last pause */
  #shown: Pick<StepEvent, 'title' | 'stage'>[] = []

  constructor(options: { historyPath: string; pauses: Pauses; outlook: Outlook }) {
    this.#pauses = options.pauses
    // Skip the history of earlier scenarios.
    this.#tail = new HistoryTail(options.historyPath, { last: 1 })
    this.#outlook = options.outlook
  }

  /** Faults that are injected together share one pause. */
  async before(next: Next): Promise<void> {
    const promised = this.#outlook.after(next)
    if (this.#waiting) return this.#waiting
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
      // A test plan's numbered step only encloses a fault or a heal, and has no limit of its own.
      if (event.type !== 'step' || event.planStep) continue
      if (event.phase === 'begin') this.#underway.add(event.step)
      else {
        this.#underway.delete(event.step)
        if (event.outcome === 'pass' && !event.attested) this.#shown.push(event)
      }
    }
  }

  #wait({ signal, ...pause }: Pause & { signal?: AbortSignal }): Promise<void> {
    this.#shown = []
    this.#waiting = this.#pauses.forAudience(pause, signal).finally(() => {
      this.#waiting = undefined
    })
    return this.#waiting
  }
}
