// Measures how long after a fault or a heal a check began to hold. It reads from the action on, so that neither
// Haywire's waits nor the steps in between add to that time or hide it.
import { setTimeout as pause } from 'node:timers/promises'
import type { History, StepEvent } from '../../../history/history.ts'
import type { Since } from '../../../scenario/source-steps.ts'
import { unnoted } from '../../../scenario/steps/notes.ts'
import { NoEvidence } from '../../../sources/output.ts'
import { messageOf } from '../../../text/error-text.ts'
import { sayMs } from '../../../time/duration.ts'
import type { PollResult } from '../../../time/eventually.ts'

export type Look = (signal: AbortSignal) => Promise<PollResult<{ where: string }[]>>

/** The history of the running scenario, and its clock. */
export interface Timeline {
  now(): number
  events(): History
}

interface Reading {
  from: number
  to: number
  /** null if it gave no evidence */
  holds: boolean | null
  observed: string
  places: string[]
}

const restMs = 250
/** How long a missed limit is watched further, so that the report can say by how much it was missed. */
const overtimeMs = 30_000

export class Stopwatch {
  /** `result()` adds the measured times */
  readonly timing: NonNullable<StepEvent['timing']>
  readonly #look: Look
  readonly #since: Since
  readonly #timeline: Timeline
  readonly #started: number
  readonly #readings: Reading[] = []
  readonly #watching: Promise<void>
  #isDue = false
  #isJudged = false

  /** Create it just before the action. */
  constructor(look: Look, limitMs: number, since: Since, timeline: Timeline) {
    this.timing = { limitMs, since: since.action, step: since.step }
    this.#look = look
    this.#since = since
    this.#timeline = timeline
    this.#started = timeline.now()
    // It rejects only when the case is over.
    this.#watching = this.#watch(since.signal).catch(() => undefined)
  }

  /** Reads on until the check holds or the time is up. Rejects if the readings do not tell whether it was in time. */
  async result(signal: AbortSignal): Promise<PollResult<undefined>> {
    this.#isDue = true
    await this.#watching
    const action = this.#action()
    for (;;) {
      const isConfirmed = this.#readings.at(-1)?.holds
      const last = await this.#read(signal)
      const isOver = last.from > action.latest + this.timing.limitMs + overtimeMs
      if (isOver || (last.holds && isConfirmed)) return this.#judged(last, action)
      await pause(restMs, undefined, { signal })
    }
  }

  /** What was observed, if there is no result yet and the readings so far prove that the limit was missed. */
  missed(): string | undefined {
    const last = this.#readings.findLast(({ holds }) => holds !== null)
    if (this.#isJudged || !last) return undefined
    try {
      const { satisfied, observed } = this.#judged(last, this.#action())
      return satisfied ? undefined : observed
    } catch (error) {
      if (error instanceof NoEvidence) return undefined
      throw error
    }
  }

  async #watch(signal: AbortSignal): Promise<void> {
    while (!this.#isDue) {
      await unnoted(() => this.#read(signal))
      await pause(restMs, undefined, { signal })
    }
  }

  async #read(signal: AbortSignal): Promise<Reading> {
    const from = this.#timeline.now()
    const found = await this.#look(signal).then(
      ({ satisfied, observed, value }) => ({ holds: satisfied, observed, places: value.map(({ where }) => where) }),
      (error: unknown) => ({ holds: null, observed: messageOf(error), places: [] }),
    )
    const reading = { from, to: this.#timeline.now(), ...found }
    this.#readings.push(reading)
    return reading
  }

  /** When the action began. A person heals at some time during the task, and a fault by hand counts from its proof. */
  #action(): { earliest: number; latest: number } {
    const { action, byHand } = this.#since
    const event = this.#timeline
      .events()
      .filter(one => one.type === 'fault')
      .find(({ t, phase }) => t >= this.#started && phase === (action === 'fault' ? 'proven' : 'healed'))
    if (!event) throw new NoEvidence(`the history does not have the time of the ${action}`)
    const earliest = event.t - (event.tookMs ?? 0)
    return { earliest, latest: action === 'heal' && byHand ? event.t : earliest }
  }

  #judged(last: Reading, { earliest, latest }: { earliest: number; latest: number }): PollResult<undefined> {
    this.#isJudged = true
    const { timing } = this
    const { observed } = last
    const readings = this.#readings.filter(({ from }) => from >= earliest)
    // Right after an action, a status may still be the old one. So only the last unbroken run of good readings counts.
    const isGood = ({ holds, places }: Reading): boolean =>
      holds === true && last.places.every(place => places.includes(place))
    const firstGood = readings[readings.findLastIndex(one => !isGood(one)) + 1]
    const lastBad = readings.findLast(({ holds }) => holds === false)
    const firstBad = this.#readings.find(({ holds }) => holds === false)?.from ?? Infinity
    const passing = readings.find(one => isGood(one) && one.from > firstBad && one.to - earliest <= timing.limitMs)
    // The step may be about a state that ended while Haywire was waiting.
    if (passing && !firstGood)
      throw new NoEvidence(`it held after ${sayMs(passing.to - earliest)}, but no longer at this step: ${observed}`)
    if (firstGood) timing.heldAfterMs = Math.ceil(firstGood.to - earliest)
    if (lastBad && lastBad.from > latest) timing.unmetAfterMs = Math.floor(lastBad.from - latest)
    const { limitMs, heldAfterMs = Infinity, unmetAfterMs = 0 } = timing
    if (heldAfterMs <= limitMs) return { value: undefined, satisfied: true, observed }
    if (unmetAfterMs >= limitMs) return { value: undefined, satisfied: false, observed }
    if (!firstGood) throw new NoEvidence(observed)
    const why = readings.findLast(({ holds }) => holds === null)?.observed
    throw new NoEvidence(
      `it began to hold between ${sayMs(unmetAfterMs)} and ${sayMs(heldAfterMs)}${why ? `; until then, ${why}` : ''}`,
    )
  }
}
