// The result of each numbered step of a case: what was expected, what was observed, and the evidence that was judged.
import type { Evidence, PlannedCase, PlannedStep, StepEvent } from '../../harness/history/history.ts'
import { message, nested } from '../../harness/message.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { checkOf } from '../acceptance/objectives.ts'
import { sayObserved } from '../assertions.ts'
import type { FaultReport, OutageReport, ScenarioReport, StepReport } from '../model.ts'
import { precise } from '../say.ts'
import type { PlanResult } from './words.ts'

export interface StepResults {
  number: number
  title: string
  result: PlanResult
  /** the plan's words first, then what Haywire compared */
  expected: string[]
  observed: string[]
  /** set if a person's answer decided it, or a person carried it out */
  attested?: StepEvent['attested']
  /** the files that were judged */
  evidence: Evidence[]
  /** the steps and assertions that it consists of */
  parts: StepReport[]
  /** the faults that it injected, and their outages */
  faults: FaultReport[]
  outages: OutageReport[]
  /** absent if it never began */
  from?: number
  to?: number
}

export function stepResultsOf({ id, steps }: PlannedCase, scenario: ScenarioReport): StepResults[] {
  const recorded = scenario.stages.flatMap(stage => stage.steps)
  return steps.map(planned => {
    const index = recorded.findIndex(({ planStep }) => planStep?.case === id && planStep.number === planned.number)
    const outer = recorded[index]
    if (!outer) return withoutAttempt(planned, 'not run')
    const later = recorded.slice(index + 1)
    const end = later.findIndex(({ from, planStep }) => planStep !== undefined || from > (outer.to ?? scenario.to))
    return resultsOf(planned, outer, end < 0 ? later : later.slice(0, end), scenario)
  })
}

export function withoutAttempt({ number, title, expected }: PlannedStep, result: PlanResult): StepResults {
  const nothing = { observed: [], evidence: [], parts: [], faults: [], outages: [] }
  return { number, title, result, expected: distinct([expected]), ...nothing }
}

function resultsOf(
  planned: PlannedStep,
  outer: StepReport,
  parts: StepReport[],
  scenario: ScenarioReport,
): StepResults {
  const { from, to = scenario.to } = outer
  const during = (phase: { t: number } | undefined): boolean => phase !== undefined && phase.t >= from && phase.t <= to
  const faults = scenario.faults.filter(({ phases }) => during(phases.requested))
  const healed = scenario.faults.filter(({ phases }) => during(phases['proven-healed']))
  const outages = scenario.outages.filter(({ id }) => faults.some(fault => fault.id === id))
  const changesFaults = faults.length + healed.length > 0
  const all = [...parts, outer]
  // The waits that follow a fault are Haywire's own, and the scenario's scope lists those that were left out.
  const doubtful = all.find(step => isUndecided(step) || (step.notChecked !== undefined && !changesFaults))
  // An enclosing step only repeats the failure of its assertion, which an overloaded host may have excused since.
  const failed = parts.find(({ outcome, check }) => outcome === 'fail' && check !== undefined)
  const deciding = failed ?? doubtful
  const shown = deciding ? [deciding] : all
  const attested = [deciding, ...all].find(step => step?.attested)?.attested
  return {
    number: planned.number,
    title: planned.title,
    result: failed || outages.some(outage => isTooLong(outage, scenario)) ? 'fail' : doubtful ? 'inconclusive' : 'pass',
    expected: distinct([planned.expected, ...outages.map(sayLimit), ...shown.map(({ expected }) => expected)]),
    observed: distinct([
      ...faults.filter(({ phases }) => phases.proven).map(sayInEffect),
      ...healed.map(({ title }) => message('case.healed', 'Healed: {fault}', { fault: nested(title) })),
      ...outages.map(sayOutage),
      ...shown.map(observedIn),
    ]),
    ...(attested && { attested }),
    evidence: [...new Map(shown.flatMap(({ evidence }) => evidence).map(one => [one.path, one])).values()],
    parts,
    faults,
    outages,
    from,
    to,
  }
}

function isUndecided({ outcome, to }: StepReport): boolean {
  return (outcome !== undefined && outcome !== 'pass') || to === undefined
}

function isTooLong(outage: OutageReport, { checks }: ScenarioReport): boolean {
  const { ms, boundMs = Infinity } = outage
  return ms > boundMs && checks.some(({ name, verdict }) => name === checkOf(outage) && verdict === 'fail')
}

function sayLimit({ boundMs }: OutageReport): string | undefined {
  return boundMs === undefined
    ? undefined
    : message('case.outage-limit', 'An outage of at most {limit}', { limit: sayMs(boundMs) })
}

function sayInEffect({ title }: FaultReport): string {
  return message('case.in-effect', 'Confirmed: {fault}', { fault: nested(title) })
}

function sayOutage({ ms }: OutageReport): string {
  return ms === 0
    ? message('case.no-outage', 'No outage')
    : message('case.outage', 'Outage: {time}', { time: precise(ms) })
}

function observedIn(step: StepReport): string {
  if (step.to === undefined) return message('case.step-never-ended', 'The step never ended')
  return step.notChecked ?? sayObserved(step)
}

function distinct(texts: (string | undefined)[]): string[] {
  return [...new Set(texts.flatMap(text => text || []))]
}
