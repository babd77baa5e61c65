// Tracks the numbered step that a test plan has reached, for the live terminal view and the dashboard.
import type { HistoryEvent, Outcome, PlannedCase, StepEvent } from '../harness/history/history.ts'
import { sayObserved } from './assertions.ts'
import { caseName } from './test-plan/words.ts'

export interface NumberedStep {
  case: string
  caseName: string
  number: number
  /** how many steps its case has */
  steps: number
  title: string
  expected?: string
  /** `done`: it asserted nothing. A fault passes once it is proven; its outage is judged only at the end. */
  state: Outcome | 'running' | 'done'
  observed?: string
  attestedBy?: string
}

export class PlanProgress {
  current: NumberedStep | undefined
  #cases: PlannedCase[] = []
  /** the events since the current step began */
  #steps: StepEvent[] = []
  #changedFault = false

  /** The names of the cases that the scenario runs. */
  casesOf(scenario: string): string[] {
    return this.#cases.filter(one => one.scenario === scenario).map(caseName)
  }

  /** Those of each case that the scenario runs, after its id. */
  preconditionsOf(scenario: string): string[] {
    return this.#cases.flatMap(({ id, scenario: own, preconditions }) =>
      own === scenario && preconditions ? `${id} assumes: ${preconditions}` : [],
    )
  }

  /** Returns the numbered step that this event begins or ends. */
  take(event: HistoryEvent): NumberedStep | undefined {
    if (event.type === 'test-plan') this.#cases = event.cases
    if (event.type === 'scenario') this.current = undefined
    if (event.type === 'fault') this.#changedFault = true
    if (event.type !== 'step') return undefined
    if (this.current) this.#steps.push(event)
    if (!event.planStep) return undefined
    if (event.phase === 'begin') return (this.current = this.#begin(event, event.planStep))
    const ended = this.current && { ...this.current, ...this.#result() }
    this.current = undefined
    return ended
  }

  #begin(event: StepEvent, { case: id, number }: NonNullable<StepEvent['planStep']>): NumberedStep | undefined {
    this.#steps = []
    this.#changedFault = false
    const planned = this.#cases.find(one => one.id === id)
    if (!planned) return undefined
    const { title, expected } = planned.steps[number - 1] ?? event
    return {
      case: id,
      caseName: caseName(planned),
      number,
      steps: planned.steps.length,
      title,
      expected,
      state: 'running',
    }
  }

  #result(): Pick<NumberedStep, 'state' | 'observed' | 'attestedBy'> {
    const having = (wanted: Outcome): StepEvent | undefined => this.#steps.find(({ outcome }) => outcome === wanted)
    const wrong = having('fail') ?? having('unknown')
    const attestedBy = (wrong ?? this.#steps.find(({ attested }) => attested))?.attested?.by
    if (wrong) {
      const { t: from } = this.#steps.find(({ step }) => step === wrong.step) ?? wrong
      return { state: wrong.outcome ?? 'unknown', observed: sayObserved({ ...wrong, from, to: wrong.t }), attestedBy }
    }
    if (this.#changedFault) return { state: 'pass', attestedBy }
    const unchecked = this.#steps.find(({ unwatched }) => unwatched !== undefined)
    if (unchecked) return { state: 'unknown', observed: unchecked.unwatched, attestedBy }
    return { state: having('pass') ? 'pass' : 'done', attestedBy }
  }
}
