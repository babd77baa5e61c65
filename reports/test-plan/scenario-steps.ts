// The steps of a case that names a scenario: its faults, heals and assertions, in order of time.
import { message, nested } from '../../harness/message.ts'
import type { FaultReport, ScenarioReport, StepReport } from '../model.ts'
import { isUndecided, observedIn, resultsOf, withoutAttempt, type StepResults } from './steps.ts'

/** Each has its number in the scenario. That is 0 for faults and heals, and for a runner's step that went wrong. */
export function scenarioStepsOf(scenario: ScenarioReport): StepResults[] {
  const steps = scenario.stages
    .flatMap(stage => stage.steps)
    .filter(step => stepNumber(step.step) !== '' || isUndecided(step))
  return [...scenario.faults.flatMap(fault => faultSteps(fault, scenario)), ...steps.map(ownStep)].toSorted(
    (a, b) => (a.at ?? 0) - (b.at ?? 0),
  )
}

/** A step's number in its scenario, from its id. Empty for the steps that the runner adds. */
export function stepNumber(step: string): string {
  return /#(\d+)$/.exec(step)?.[1] ?? ''
}

function ownStep(step: StepReport): StepResults {
  const { title, expected, outcome, notChecked, evidence, attested, from } = step
  const ended = notChecked === undefined ? 'pass' : 'not run'
  const result = outcome === 'fail' ? 'fail' : isUndecided(step) ? 'inconclusive' : ended
  return {
    ...withoutAttempt({ number: Number(stepNumber(step.step)), title, expected }, result),
    observed: [observedIn(step)].filter(Boolean),
    ...(attested && { attested }),
    evidence,
    parts: [step],
    at: from,
  }
}

function faultSteps(fault: FaultReport, scenario: ScenarioReport): StepResults[] {
  const { requested, proven, healed, 'proven-healed': gone } = fault.phases
  const stepAt = (t: number, title: string, proof: object | undefined): StepResults => {
    const doubt = !proof && { outcome: 'unknown' as const, observed: message('case.not-confirmed', 'Not confirmed') }
    const step = { step: fault.id, stage: 'fault', title, from: t, to: t, rows: [], evidence: [], ...doubt }
    return resultsOf({ number: 0, title }, step, [], { ...scenario, faults: [fault] })
  }
  const values = { fault: nested(fault.title) }
  return [
    stepAt((requested ?? proven)?.t ?? scenario.from, message('case.fault', 'Fault: {fault}', values), proven),
    stepAt((gone ?? healed)?.t ?? scenario.to, message('case.heal', 'End of the fault: {fault}', values), gone),
  ]
}
