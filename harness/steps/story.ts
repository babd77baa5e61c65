// What a scenario tells while it runs: steps, and expectations with expected, observed and evidence, all written to the
// history.
import { textOf } from '../text/error-text.ts'
import type { Duration } from '../time/duration.ts'
import { always, eventually, NotObserved, observeOnce, type PollResult } from '../time/eventually.ts'
import { EvidenceFolder } from './evidence-folder.ts'
import type { Evidence, HistoryWriter, Outcome, StepEvent } from '../history/history.ts'
import { message, nested, type NestedText } from '../message.ts'
import { NoteTaker } from './notes.ts'

export type Stage = 'steady' | 'fault' | 'observe' | 'heal' | 'settle' | 'judge'

export interface Expectation<T> {
  /** the promise this assertion speaks for; its verdict is the worst of its assertions */
  check: string
  /** acceptance rows that this very assertion proves */
  rows?: string[]
  /** readings without which nobody can see it: where one of them cannot be read, nothing is asserted */
  needs?: string[]
  /** for people */
  expected: string
  look(signal: AbortSignal): Promise<PollResult<T>>
  /** it will become true */
  within?: Duration
  /** it stays true; without `within` and `for` it must be true now */
  for?: Duration
  every?: Duration
  /**
   * looking does something that the scenario goes on from: it is done where the check is taken out, too, whatever comes
   * of it
   */
  acts?: boolean
  /** what it does, for checks that must tell that from what the cluster does by itself */
  action?: StepEvent['action']
  /** taken right after the last look, whichever way it went, in the place of what that has read */
  evidence?: (signal: AbortSignal) => Promise<Evidence[]>
}

/** An assertion that did not hold; it has been written to the history already. */
export class ExpectationFailed extends Error {
  override name = 'ExpectationFailed'
}

/** What an assertion that passed has observed, with how long it waited. */
export function observedAfter(seen: NestedText, tookMs: number): string {
  return message('reason.observed-after', '{seen} (after {number} ms)', { seen, number: Math.round(tookMs) })
}

/** Records the stages, steps and expectations of a scenario in the history, for the reports and the checks. */
export class Story {
  readonly signal: AbortSignal
  /** True if the scenario is only being planned: nothing is injected, awaited or asserted. */
  readonly dryRun: boolean = false
  readonly #history: HistoryWriter
  readonly #evidence: EvidenceFolder
  readonly #scenario: string
  readonly #without: ReadonlySet<string>
  #stage: Stage = 'steady'
  readonly #changed: ((signal: AbortSignal) => Promise<void>) | undefined
  readonly #unchecked: (needs: string[]) => string | undefined
  #steps = 0
  #unsettled = new Set<string>()

  constructor(options: {
    scenario: string
    history: HistoryWriter
    evidenceDir: string
    signal: AbortSignal
    without: string[]
    /** settles when a probe has seen a fact change */ changed?: (signal: AbortSignal) => Promise<void>
    /** why something of that cannot be read on this cluster, if so */
    unwatched?: (needs: string[]) => string | undefined
  }) {
    this.#scenario = options.scenario
    this.#history = options.history
    this.#evidence = new EvidenceFolder(options.evidenceDir, options.scenario)
    this.#without = new Set(options.without)
    this.signal = options.signal
    this.#changed = options.changed
    this.#unchecked = options.unwatched ?? (() => undefined)
  }

  /** Expectations that were never awaited: a test that ends with one has asserted nothing. */
  get unsettled(): string[] {
    return [...this.#unsettled]
  }

  /** From here on the scenario is in that stage of the arc. */
  stage(stage: Stage): void {
    this.#stage = stage
  }

  /** Something that is done, with its beginning and its end. */
  async step<T>(title: string, body: () => Promise<T>): Promise<T> {
    const step = this.#next()
    const common = { type: 'step' as const, step, title, stage: this.#stage }
    this.#history.append({ ...common, phase: 'begin' })
    using taker = new NoteTaker()
    try {
      const result = await taker.during(body)
      const evidence = await this.#keepNotes(common, taker, 'pass')
      this.#history.append({ ...common, phase: 'end', evidence })
      return result
    } catch (error) {
      const evidence = await this.#keepNotes(common, taker, 'unknown')
      this.#history.append({ ...common, phase: 'end', outcome: 'unknown', observed: textOf(error), evidence })
      throw error
    }
  }

  /** Something that is measured on a node, for checks to judge: a sample of that probe. */
  async measure(probe: string, node: string, observe: () => Promise<unknown>): Promise<void> {
    const value = await observe()
    this.#history.append({ type: 'sample', probe, node, value })
  }

  /**
   * An assertion. Rejects with ExpectationFailed after writing what was expected and what was seen; taken out, it
   * asserts nothing and says so.
   */
  async expect<T>(title: string, expectation: Expectation<T>): Promise<T | undefined> {
    const { check, expected, rows, within, for: duration, needs = [], action } = expectation
    const step = this.#next()
    const common = {
      type: 'step' as const,
      step,
      title,
      stage: this.#stage,
      check,
      expected,
      ...(rows ? { rows } : {}),
      ...(within ? { within } : {}),
      ...(duration ? { for: duration } : {}),
      ...(action && { action }),
    }
    const takenOut = this.#without.has(check)
    const unwatched = takenOut ? undefined : this.#unchecked(needs)
    if (takenOut || unwatched !== undefined) {
      if (action) this.#history.append({ type: 'step', step, phase: 'begin', title, stage: this.#stage, action })
      if (expectation.acts) await expectation.look(this.signal).catch(() => undefined)
      this.#history.append({
        type: 'step',
        step,
        phase: 'end',
        title: takenOut
          ? message('step.taken-out', '{step} (not looked at: {check} is taken out)', { step: nested(title), check })
          : message('step.not-checked', '{step} (not watched)', { step: nested(title) }),
        stage: this.#stage,
        ...(unwatched === undefined ? {} : { check, unwatched }),
      })
      return undefined
    }
    this.#history.append({ ...common, phase: 'begin' })
    this.#unsettled.add(title)
    using taker = new NoteTaker()
    const observe = (signal: AbortSignal): Promise<PollResult<T>> => taker.during(() => expectation.look(signal))
    const end = async (outcome: Outcome, observed: string, wait?: NotObserved): Promise<void> => {
      const seenLast = wait?.observations.at(-1)?.observed
      const evidence = await (expectation.evidence?.(this.signal) ?? this.#keepNotes(common, taker, outcome))
      this.#history.append({
        ...common,
        phase: 'end',
        outcome,
        observed,
        ...(seenLast === undefined ? {} : { seenLast }),
        ...(wait?.unseen ? { unseen: true } : {}),
        evidence,
      })
      this.#unsettled.delete(title)
    }
    try {
      const found = await this.#wait(title, { ...expectation, look: observe })
      await end('pass', observedAfter(nested(found.observed), found.tookMs))
      return found.value
    } catch (error) {
      const failed = error instanceof NotObserved && !error.blind
      await end(failed ? 'fail' : 'unknown', textOf(error), error instanceof NotObserved ? error : undefined)
      throw failed ? new ExpectationFailed(`${title}: expected ${expected}; ${error.message}`, { cause: error }) : error
    }
  }

  /** Keeps a text as evidence, under a name that says what it is. */
  keepText(title: string, text: string): Evidence {
    return this.keep(title, text, 'text/plain', 'txt')
  }

  keep(title: string, content: string | Uint8Array, contentType: string, ending: string): Evidence {
    return this.#evidence.keep(this.#steps, title, { title, content, contentType, ending })
  }

  #keepNotes(
    { step, title }: { step: string; title: string },
    taker: NoteTaker,
    outcome: Outcome,
  ): Promise<Evidence[]> {
    // What ends a run waits for no picture.
    const notes = this.signal.aborted ? taker.notes.map(({ title, text }) => ({ title, text })) : taker.notes
    return this.#evidence.keepNotes(Number(step.split('#').at(-1)), title, notes, outcome)
  }

  async #wait<T>(
    title: string,
    { look: observe, within, for: duration, every }: Expectation<T>,
  ): Promise<{ value: T; tookMs: number; observed: string }> {
    const options = { signal: this.signal, ...(every ? { every } : {}) }
    if (duration) return always(title, observe, { ...options, for: duration })
    return within
      ? eventually(title, observe, { ...options, within, ...(this.#changed ? { changed: this.#changed } : {}) })
      : observeOnce(title, observe, this.signal)
  }

  #next(): string {
    this.#steps += 1
    return `${this.#scenario}#${this.#steps}`
  }
}
