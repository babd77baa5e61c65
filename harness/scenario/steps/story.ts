// Runs the steps and assertions of a scenario, and records each in the history with its evidence.
import { setTimeout as pause } from 'node:timers/promises'
import { messageOf, textOf } from '../../text/error-text.ts'
import { milliseconds, type Duration } from '../../time/duration.ts'
import { always, eventually, NotObserved, observeOnce, type PollResult } from '../../time/eventually.ts'
import { EvidenceFolder } from './evidence-folder.ts'
import type { Attestation, Evidence, HistoryWriter, Outcome, StepEvent } from '../../history/history.ts'
import { message, nested, type NestedText } from '../../message.ts'
import { NotAttested, type Ask, type Question } from '../../person.ts'
import { stepsCheck } from '../../history/vocabulary.ts'
import { sayAnswer } from './answers.ts'
import { NoteTaker } from './notes.ts'
import { resolveId } from '../../history/stored-ids.ts'
import { noSourceSteps, type SourceSteps, type StepCluster } from '../source-steps.ts'
import { AccessError } from '../../access.ts'
import { Unreadable } from '../../unreadable.ts'
import { mistakeInPoll, requireExpectation } from './expectation-mistakes.ts'
import { notingWhy, RepairNotes } from '../../history/activity.ts'

export type Stage = 'steady' | 'fault' | 'observe' | 'heal' | 'settle' | 'judge'

/** The options of `t.step()`. */
export interface StepOptions {
  /** the expected result in your own words, for the reports */
  expected?: string | undefined
  /** the test case that the step belongs to, and its number there */
  planStep?: { case: string; number: number } | undefined
}

/** An assertion, as `story.expect()` takes it. */
export interface Expectation<T> {
  /** the check that this assertion counts toward; a check's verdict is the worst outcome of its assertions */
  check: string
  /** the ids of the requirements that this assertion proves */
  rows?: string[]
  /** the readings that it depends on; if one is unavailable on this cluster, the step is reported as not checked */
  needs?: string[]
  /** why this cluster does not show it; the step is then reported as not checked */
  unreadable?: string
  /** the expected state in words, for the report */
  expected: string
  /** one poll: whether the condition is `satisfied`, what was `observed` in words, and the `value` to resolve with */
  look(signal: AbortSignal): Promise<PollResult<T>>
  /** passes as soon as the condition holds within this time */
  within?: Duration
  /** @internal the timeout of each poll, if polls are too slow to be cut short at `within` */
  pollWithin?: Duration
  /** passes if the condition holds for this long; without `within` and `for`, it must hold now */
  for?: Duration
  /** the time between polls; default: 50 ms */
  every?: Duration
  /** `look` has a side effect that later steps need, so it runs once even if the check is left out */
  acts?: boolean
  /** what the step does to the cluster, so that checks do not mistake it for the cluster's own behavior */
  action?: StepEvent['action']
  /** @internal the time that the stated timeouts give this action and its undo */
  allowedMs?: number
  /** @internal recorded at its beginning and, with what `look` has added, at its end */
  recorded?: Pick<StepEvent, 'change' | 'timing'>
  /** collects evidence after the last poll, whatever the outcome, instead of keeping what that poll read */
  evidence?: (signal: AbortSignal) => Promise<Evidence[]>
}

/** A failed assertion. It is already recorded in the history. */
export class ExpectationFailed extends Error {
  override name = 'ExpectationFailed'
}

/** The `observed` text of an assertion that passed, with the time it took. */
export function observedAfter(seen: NestedText, tookMs: number): string {
  return message('reason.observed-after', '{seen} (after {number} ms)', { seen, number: Math.round(tookMs) })
}

/** Records the stages, steps and expectations of a scenario in the history, for the reports and the checks. */
export class Story {
  readonly signal: AbortSignal
  /** True if the scenario is only being planned: nothing is injected, awaited or asserted. */
  readonly dryRun: boolean = false
  /** @internal Makes `t.run()` and the other steps that take a source. */
  sourceSteps: (cluster: StepCluster) => SourceSteps = () => noSourceSteps
  /** @internal Why the cluster's state is in doubt: an assertion was unreadable, and the scenario has gone on. */
  doubt: Error | undefined
  /** @internal Rejects with the doubt, unless the cluster proves to be healthy. */
  requireKnownState: () => Promise<void> = async () => this.requireNoDoubt()
  readonly #history: HistoryWriter
  readonly #repairs: RepairNotes
  readonly #evidence: EvidenceFolder
  readonly #scenario: string
  readonly #without: ReadonlySet<string>
  readonly #checks: readonly { name: string }[]
  #stage: Stage = 'steady'
  readonly #changed: ((signal: AbortSignal) => Promise<void>) | undefined
  readonly #unchecked: (needs: string[]) => string | undefined
  readonly #person: Ask
  #steps = 0
  #unsettled = new Set<string>()

  constructor(options: {
    scenario: string
    history: HistoryWriter
    evidenceDir: string
    signal: AbortSignal
    without: string[]
    /** the checks that an assertion may name by their plain ids */
    checks?: readonly { name: string }[]
    /** resolves when a probe sees a fact change */ changed?: (signal: AbortSignal) => Promise<void>
    /** why one of these readings is unavailable on this cluster, if any is */
    unwatched?: (needs: string[]) => string | undefined
    /** absent if nobody attends the run */
    person?: Ask
  }) {
    this.#scenario = options.scenario
    this.#history = options.history
    this.#repairs = new RepairNotes(options.history)
    this.#evidence = new EvidenceFolder(options.evidenceDir, options.scenario, options.history?.masks)
    this.#without = new Set(options.without)
    this.#checks = options.checks ?? []
    this.signal = options.signal
    this.#person = options.person ?? (() => Promise.reject(new NotAttested('nobody attends this run')))
    this.#changed = options.changed
    this.#unchecked = options.unwatched ?? (() => undefined)
  }

  /** The titles of assertions that have not finished. If any remain at the end, the scenario forgot an `await`. */
  get unsettled(): string[] {
    return [...this.#unsettled]
  }

  /** Sets the stage under which the following steps are recorded. */
  stage(stage: Stage): void {
    this.#stage = stage
  }

  /** Runs `body` as a step, and records when it began and ended. */
  async step<T>(title: string, body: () => Promise<T>, { expected, planStep }: StepOptions = {}): Promise<T> {
    const step = this.#next()
    const common = {
      type: 'step' as const,
      step,
      title,
      stage: this.#stage,
      ...(expected && { expected }),
      ...(planStep && { planStep }),
    }
    this.#history.append({ ...common, phase: 'begin' })
    using taker = new NoteTaker()
    try {
      const result = await taker.during(body)
      const evidence = await this.#keepNotes(common, taker, 'pass')
      this.#history.append({ ...common, phase: 'end', evidence })
      return result
    } catch (error) {
      const evidence = await this.#keepNotes(common, taker, 'unknown')
      const outcome = planStep && error instanceof ExpectationFailed ? 'fail' : 'unknown'
      const cause = isProductError(error) && { productError: true }
      this.#history.append({ ...common, phase: 'end', outcome, observed: textOf(error), ...cause, evidence })
      throw error
    }
  }

  /** A step that only lets time pass. The plan counts it as a fixed wait. */
  pause(title: string, length: Duration): Promise<void> {
    return this.step(title, () => pause(milliseconds(length), undefined, { signal: this.signal }))
  }

  /** Tells `--plan` what the latest step runs, and for how long at most. A real run ignores it. */
  wouldRun(_command: string, _options?: { timeout?: Duration; undo?: string; proof?: string }): void {}

  /** Takes one measurement on a node, and records it or its error as a sample of `probe` for the checks. */
  async measure(probe: string, node: string, observe: () => Promise<unknown>): Promise<void> {
    try {
      this.#history.append({ type: 'sample', probe, node, value: await observe() })
    } catch (error) {
      this.#history.append({ type: 'sample', probe, node, error: textOf(error) })
      throw error
    }
  }

  /**
   * Asserts a condition, and records what was expected and observed. Rejects with `ExpectationFailed` if it does not
   * hold. If its check is left out or a reading is unavailable, it records that and asserts nothing. If Haywire does
   * not understand the product's answer, the assertion is inconclusive, and resolves with undefined.
   */
  async expect<T>(title: string, expectation: Expectation<T>): Promise<T | undefined> {
    requireExpectation(title, expectation)
    if (expectation.action && this.doubt) await this.requireKnownState()
    const check = resolveId('check', expectation.check, this.#checks)
    const { expected, rows, within, for: duration, needs = [], action, recorded } = expectation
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
      ...recorded,
    }
    const takenOut = this.#without.has(check)
    const unwatched = takenOut ? undefined : (expectation.unreadable ?? this.#unchecked(needs))
    if (takenOut || unwatched !== undefined) {
      if (action)
        this.#history.append({ type: 'step', step, phase: 'begin', title, stage: this.#stage, action, ...recorded })
      if (expectation.acts) await expectation.look(this.signal).catch(() => undefined)
      this.#recordUnchecked({ step, title, check }, unwatched)
      return undefined
    }
    this.#history.append({ ...common, phase: 'begin' })
    this.#unsettled.add(title)
    using taker = new NoteTaker()
    let productError = false
    let leftOut: Unreadable[] = []
    const observe = async (signal: AbortSignal): Promise<PollResult<T>> => {
      const result = await taker
        .during(async () => expectation.look(signal))
        .catch((error: unknown) => {
          productError ||= isProductError(error)
          throw error
        })
      const mistake = mistakeInPoll(result)
      // It says nothing about the cluster.
      if (mistake) throw new AccessError('broken', mistake)
      leftOut = result.leftOut ?? []
      return result
    }
    const end = async (outcome: Outcome, observed: string, wait?: NotObserved): Promise<void> => {
      const seenLast = wait?.observations.at(-1)?.observed
      const evidence = await (expectation.evidence?.(this.signal) ?? this.#keepNotes(common, taker, outcome))
      this.#history.append({
        ...common,
        phase: 'end',
        outcome,
        observed,
        ...(seenLast === undefined ? {} : { seenLast }),
        ...(outcome === 'unknown' && { productError }),
        ...(outcome === 'unknown' && wait?.blind?.name === 'UnclearAnswer' && { unclear: true }),
        ...(wait?.unseen ? { unseen: true } : {}),
        evidence,
      })
      this.#unsettled.delete(title)
    }
    const started = performance.now()
    try {
      const look = notingWhy(this.#history, step, this.#repairs.during(step, observe))
      const found = await this.#wait(title, { ...expectation, look })
      await end('pass', observedAfter(nested(found.observed), found.tookMs))
      for (const { message: why } of leftOut) this.#recordUnchecked({ step: this.#next(), title, check }, why)
      return found.value
    } catch (error) {
      const wait = error instanceof NotObserved ? error : undefined
      const unread = wait?.blind instanceof Unreadable ? wait.blind : undefined
      if (unread?.isLeftOut) this.#recordUnchecked({ step, title, check }, unread.message)
      else await end(wait && !wait.blind ? 'fail' : 'unknown', textOf(error), wait)
      if (unread) this.#repairs.note(step, unread)
      if (wait && !wait.blind)
        throw new ExpectationFailed(`${title}: expected ${expected}; ${wait.message}`, { cause: error })
      if (!unread || action) throw error
      this.#unsettled.delete(title)
      if (!unread.isLeftOut) this.doubt = wait
      // Later steps may count on this time.
      const leftMs = milliseconds(duration ?? '0s') - (performance.now() - started)
      if (leftMs > 0) await pause(leftMs, undefined, { signal: this.signal })
      return undefined
    }
  }

  /** @internal Throws the doubt, even if the cluster is healthy. For a step that needs an earlier assertion to hold. */
  requireNoDoubt(): void {
    if (this.doubt) throw this.doubt
  }

  /** Without a reason, its check is left out. */
  #recordUnchecked({ step, title, check }: { step: string; title: string; check: string }, why?: string): void {
    this.#history.append({
      type: 'step',
      step,
      phase: 'end',
      title:
        why === undefined
          ? message('step.taken-out', '{step} (not checked: {check} is left out)', { step: nested(title), check })
          : message('step.not-checked', '{step} (not checked)', { step: nested(title) }),
      stage: this.#stage,
      ...(why === undefined ? {} : { check, unwatched: why }),
    })
  }

  /** @internal Records an assertion of the scenario's own that failed before its turn, even after an abort. */
  recordFailure(found: Pick<StepEvent, 'title' | 'expected' | 'observed' | 'timing'>): void {
    if (this.#without.has(stepsCheck)) return
    const common = { type: 'step' as const, step: this.#next(), stage: this.#stage, check: stepsCheck }
    this.#history.append({ ...common, ...found, seenLast: found.observed, phase: 'end', outcome: 'fail' })
  }

  /** Asks a person, and records the answer as attested. Rejects unless they confirm it, or have done the task. */
  async ask(question: Question, signal: AbortSignal = this.signal): Promise<Attestation> {
    const { text: title, expected = title, task } = question
    const asserted = !task && { check: stepsCheck, expected }
    const common = { type: 'step' as const, step: this.#next(), title, stage: this.#stage, ...asserted }
    // The task of a fault has its own signal, and is undone with that fault.
    const change = task && signal === this.signal && { change: { what: title, byPerson: true as const } }
    this.#history.append({ ...common, ...change, phase: 'begin' })
    this.#unsettled.add(title)
    using _ = { [Symbol.dispose]: () => this.#unsettled.delete(title) }
    const answer = await this.#person(question, signal).catch((error: unknown) => {
      // A fault withdraws its task as soon as it sees the effect.
      const unanswered = !(task && signal.aborted) && { outcome: 'unknown' as const, observed: messageOf(error) }
      this.#history.append({ ...common, phase: 'end', ...unanswered })
      throw error
    })
    const { outcome, photo, ...attested } = answer
    const observed = sayAnswer(question, answer)
    const evidence = photo && [
      this.keep('Photo', Buffer.from(photo.base64, 'base64'), `image/${photo.type}`, photo.type),
    ]
    const isDone = task && outcome === 'pass'
    this.#history.append({ ...common, phase: 'end', ...(!isDone && { outcome }), observed, attested, evidence })
    if (outcome === 'pass') return attested
    throw new (outcome === 'fail' ? ExpectationFailed : NotAttested)(`${title}: ${observed}`)
  }

  /** Saves a text that the step has judged as a whole, so reports show all of it. */
  keepText(title: string, text: string): Evidence {
    return { ...this.keep(title, text, 'text/plain', 'txt'), isJudgedWhole: true }
  }

  keep(title: string, content: string | Uint8Array, contentType: string, ending: string): Evidence {
    return this.#evidence.keep(this.#steps, title, { title, content, contentType, ending })
  }

  #keepNotes(
    { step, title }: { step: string; title: string },
    taker: NoteTaker,
    outcome: Outcome,
  ): Promise<Evidence[]> {
    // Skip screenshots when the run is aborted, so that they do not delay the cleanup.
    const notes = this.signal.aborted ? taker.notes.map(({ title, text }) => ({ title, text })) : taker.notes
    return this.#evidence.keepNotes(Number(step.split('#').at(-1)), title, notes, outcome)
  }

  async #wait<T>(
    title: string,
    { look: observe, within, pollWithin, for: duration, every }: Expectation<T>,
  ): Promise<{ value: T; tookMs: number; observed: string }> {
    const options = { signal: this.signal, ...(every ? { every } : {}), ...(pollWithin && { pollWithin }) }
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

/** By its name, because this folder may not import the sources. */
function isProductError(error: unknown): boolean {
  return error instanceof Error && (error.name === 'ProductError' || isProductError(error.cause))
}
