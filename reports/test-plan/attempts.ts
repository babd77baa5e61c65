// Judges the cases of one run. A case passes only if its steps passed, and so did the scenario that ran it.
import type { PlannedCase, TestPlanEvent } from '../../harness/history/history.ts'
import { message, nested } from '../../harness/message.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { endingWords } from '../html/words.ts'
import type { CheckReport, OutageReport, ScenarioReport } from '../model.ts'
import { inShort, precise, withStart } from '../say.ts'
import type { ReportedRun, ScenarioAttempt } from '../verdict/replaced.ts'
import { byCause } from '../verdict/topics.ts'
import { stepResultsOf, type StepResults } from './steps.ts'
import type { PlanResult } from './words.ts'

export interface CaseAttempt extends ScenarioAttempt {
  /** the case as it was written at the time */
  planned: PlannedCase
  /** the case, or one that it continues, has been edited since */
  outdated: boolean
  result: PlanResult
  /** set if an expected failure covers it: what it adds to the verdict instead of its result */
  countsAs: ScenarioReport['countsAs']
  /** why it did not pass, one line each */
  reasons: string[]
  steps: StepResults[]
  /** the ids of all cases that its scenario ran, which the standard checks judge together */
  chain: string[]
  /** after its own faults */
  outages: OutageReport[]
  from: number
  to: number
}

export function planIn({ history }: Pick<ReportedRun, 'history'>): TestPlanEvent | undefined {
  return history.outline.find(event => event.type === 'test-plan')
}

/** One attempt for each case that the run was asked to run. `current` is the plan's latest version. */
export function attemptsIn(run: ReportedRun, current: TestPlanEvent): CaseAttempt[] {
  const { cases = [] } = planIn(run) ?? {}
  return run.report.scenarios.flatMap(scenario => {
    const chain = cases
      .filter(({ chosen, scenario: id }) => chosen && id === scenario.id)
      .map(planned => ({ planned, steps: stepResultsOf(planned, scenario) }))
    return chain.map(({ planned, steps }, index) => {
      const from = index === 0 ? scenario.from : (steps[0]?.from ?? scenario.to)
      const next = chain[index + 1]?.steps[0]?.from
      const outdated = versionOf(planned.id, cases) !== versionOf(planned.id, current.cases)
      return {
        run,
        scenario,
        planned,
        outdated,
        countsAs: countsAsOf(planned, scenario, outdated),
        ...judged({ planned, steps }, { scenario, chain, until: next ?? Infinity }),
        steps,
        chain: chain.map(link => link.planned.id),
        outages: chain.length > 1 ? steps.flatMap(({ outages }) => outages) : scenario.outages,
        from,
        to: next ?? scenario.to,
      }
    })
  })
}

/** An expected failure is no result for a case that has been edited since. */
function countsAsOf(
  { id }: PlannedCase,
  { countsAs, uncovered }: ScenarioReport,
  outdated: boolean,
): CaseAttempt['countsAs'] {
  if (countsAs === undefined || uncovered?.includes(id)) return undefined
  return outdated ? 'inconclusive' : uncovered ? 'pass' : countsAs
}

/** A case depends on those that it continues, so their digests are part of its version. */
function versionOf(id: string, cases: PlannedCase[]): string {
  const upTo = cases.slice(0, cases.findIndex(one => one.id === id) + 1)
  return upTo.flatMap(({ scenario, digest }) => (scenario === upTo.at(-1)?.scenario ? digest : [])).join()
}

type Link = Pick<CaseAttempt, 'planned' | 'steps'>

interface Context {
  scenario: ScenarioReport
  chain: Link[]
  /** when the next case began */
  until: number
}

function judged({ planned, steps }: Link, context: Context): Pick<CaseAttempt, 'result' | 'reasons'> {
  const { scenario, chain } = context
  const stopper = chain.find(link => link.planned !== planned && link.steps.some(hasGoneWrong))?.planned.id
  const isFirst = chain[0]?.planned === planned
  const began = steps.length === 0 ? scenario.stages.length + scenario.checks.length > 0 : steps[0]?.from !== undefined
  const broken = began || isFirst ? failedChecks(context).map(sayFailedCheck) : []
  const wrong = steps.filter(hasGoneWrong).map(sayStep)
  const hasFailedStep = steps.some(({ result }) => result === 'fail')
  // The verdict quotes only the first reason.
  const own = hasFailedStep ? [...wrong, ...broken] : [...broken, ...wrong]
  const unhealed = scenario.ending === 'unhealed' ? [labelled(endingWords.unhealed, inShort(scenario))] : []
  if (broken.length > 0 || hasFailedStep) return { result: 'fail', reasons: [...own, ...unhealed] }
  const ofScenario = scenario.reasons.slice(0, 1).map(reason => labelled(reason.title, inShort(reason)))
  if ((began || isFirst) && unhealed.length > 0) return { result: 'inconclusive', reasons: [...own, ...unhealed] }
  if (!began || scenario.ending === 'skipped' || scenario.ending === 'unfit')
    return { result: 'not run', reasons: stopper === undefined ? ofScenario : [sayNotReached(stopper)] }
  const open = steps.find(({ result }) => result !== 'pass')
  if (scenario.ending === 'pass')
    return open ? { result: 'inconclusive', reasons: [sayStep(open)] } : { result: 'pass', reasons: [] }
  const reasons = own.length > 0 ? own : stopper === undefined ? ofScenario : [sayJudgedWith(stopper)]
  return { result: 'inconclusive', reasons }
}

function hasGoneWrong({ result }: StepResults): boolean {
  return result === 'fail' || result === 'inconclusive'
}

/**
 * The standard checks that fail this case. They judge a chain as a whole, so they fail each of its cases, except one
 * that was over before the first moment that they cite. A failed assertion in a numbered step fails only that step.
 */
function failedChecks({ scenario, chain, until }: Context): CheckReport[] {
  const numbered = new Set(chain.flatMap(({ steps }) => steps.flatMap(({ parts }) => parts)))
  return scenario.checks
    .filter(({ verdict, at }) => verdict === 'fail' && (at.length === 0 || at.some(t => t < until)))
    .filter(({ assertions }) => !(assertions?.first && numbered.has(assertions.first)))
    .toSorted(byCause)
}

function sayFailedCheck({ title, told, short, assertions }: CheckReport): string {
  const why = nested(assertions?.summary ?? inShort({ why: told, short }))
  return message('case.check-failed', 'The check “{check}” failed: {why}', { check: nested(title), why })
}

function sayStep({ number, result, title, tooLong }: StepResults): string {
  if (tooLong?.boundMs !== undefined)
    return withStart(
      message('case.step-outage', 'Step {number} failed: the outage lasted {time}, limit {limit}', {
        number,
        time: precise(tooLong.ms),
        limit: sayMs(tooLong.boundMs),
      }),
      tooLong,
    )
  const values = { number, title: nested(title) }
  return result === 'fail'
    ? message('case.step-failed', 'Step {number} failed: {title}', values)
    : message('case.step-undecided', 'Step {number} has no result: {title}', values)
}

function sayNotReached(id: string): string {
  return message('case.not-reached', 'It continues case {id}, which did not pass', { id })
}

function sayJudgedWith(id: string): string {
  return message(
    'case.judged-with',
    'Its steps passed, but the standard checks judge it together with case {id}, which did not pass',
    { id },
  )
}

function labelled(label: string | undefined, text: string): string {
  return label === undefined ? text : `${label}: ${text}`
}
