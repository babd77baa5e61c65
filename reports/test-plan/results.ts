// The results of a test plan over one or several runs, in the plan's order. Every output derives its cases from this.
import type { Outcome, PlannedCase, TestPlanEvent } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'
import type { Report, RowReport } from '../model.ts'
import { canReplace, replacementOf, type Replaced, type ReportedRun, type Retest } from '../verdict/replaced.ts'
import { changesToShow, type RemainingChange } from '../verdict/remaining-changes.ts'
import { attemptsIn, planIn, type CaseAttempt } from './attempts.ts'
import { sayEdited } from './edits.ts'
import { withoutAttempt, type StepResults } from './steps.ts'
import type { PlanResult } from './words.ts'
import { revisedCases, type RevisedCase } from './revisions.ts'
import { sayFlaky } from '../verdict/resumed.ts'

/** The report of a whole run, with the results of its test plan if it followed one. */
export interface RunReport extends Report {
  plan?: PlanResults
}

export interface PlanResults {
  title: string
  /** those of the latest version of the plan, then any that were removed from it */
  cases: CaseResults[]
  /** `provenBy` has the ids of the cases that cover each */
  requirements: RowReport[]
  /** those to show, of all its runs */
  remainingChanges?: RemainingChange[]
}

export interface CaseResults extends Pick<
  RevisedCase,
  'id' | 'title' | 'preconditions' | 'expected' | 'covers' | 'notApplicable' | 'injects' | 'dropped' | 'shortened'
> {
  result: PlanResult
  /** it failed in one attempt and passed in another */
  flaky?: true
  /** the result rests on a person's word in at least one step */
  attested: boolean
  /** why it did not pass, one line each */
  reasons: string[]
  steps: StepResults[]
  /** in order of time */
  attempts: CaseAttempt[]
  /** the worst attempt that counts; of equal ones, the last */
  decisive: CaseAttempt | undefined
}

/** `runs` are in order of time. Undefined if none of them followed a test plan. */
export function planResultsOf(
  runs: ReportedRun[],
  retests: Retest[] = [],
  plan: TestPlanEvent | undefined = runs.map(planIn).findLast(one => one !== undefined),
): PlanResults | undefined {
  if (!plan) return undefined
  const attempts = Map.groupBy(
    runs.flatMap(run => attemptsIn(run, plan)),
    ({ planned }) => planned.id,
  )
  const earlier = runs.flatMap(run => planIn(run) ?? [])
  const cases = revisedCases(plan, earlier, id => attempts.get(id)?.some(hasRun) ?? false).map(one =>
    caseResultsOf(one, attempts.get(one.id) ?? [], retests),
  )
  const remainingChanges = runs.flatMap(({ report }) => changesOf(report))
  return { title: plan.title, cases, requirements: requirementsOf(plan, earlier, cases), remainingChanges }
}

/** The changes that a report lists as not undone. */
export function changesOf({ plan, remainingChanges, ending }: RunReport): RemainingChange[] {
  return plan?.remainingChanges ?? changesToShow(remainingChanges, ending === 'pass')
}

/** Editing a case voids its passes, but a wrong result stays until another attempt replaces it. */
export function counts(attempt: CaseAttempt): boolean {
  return attempt.replaced === undefined && (!attempt.outdated || wentWrong(attempt))
}

/** The runs in which a case has a result that counts. */
export function countingRuns(cases: CaseResults[]): ReportedRun[] {
  return cases.flatMap(({ attempts }) => attempts.filter(one => hasRun(one) && counts(one)).map(({ run }) => run))
}

/** Whether outputs show cases of the plan in place of that scenario. */
export function runsCases(scenario: string, plan: PlanResults | undefined): boolean {
  return plan?.cases.some(({ attempts }) => attempts.some(one => one.scenario.id === scenario)) ?? false
}

/** What a case adds to the exit code. */
export function countedResult({ result, decisive }: Pick<CaseResults, 'result' | 'decisive'>): PlanResult {
  return decisive?.countsAs ?? result
}

/** Of a chain, it is the case whose step had no result, or else the first. */
export function isUnexplained({ scenario, planned, chain }: CaseAttempt): boolean {
  if (!scenario.unexplained) return false
  const open = scenario.stages.flatMap(({ steps }) => steps).find(one => one.planStep && one.outcome === 'unknown')
  return planned.id === (open?.planStep?.case ?? chain[0])
}

export function hasRun({ result }: CaseAttempt): boolean {
  return result !== 'not run'
}

export function isStrict({ history }: Pick<ReportedRun, 'history'>): boolean {
  return history.outline.some(event => event.type === 'run' && event.plan?.strict === true)
}

function wentWrong({ result, scenario }: CaseAttempt): boolean {
  return result === 'fail' || (result === 'inconclusive' && scenario.ending === 'unhealed')
}

/** An attempt that never began shows nothing, so it does not outweigh a pass. An expected failure does. */
const fromDecisive: PlanResult[] = ['fail', 'inconclusive', 'pass', 'not run']

function caseResultsOf(planned: RevisedCase, made: CaseAttempt[], retests: Retest[]): CaseResults {
  const { id, title, preconditions, expected, covers, notApplicable, injects, dropped, shortened } = planned
  const ran = made.filter(hasRun)
  // A case that a stopped run never reached was not attempted. The last such entry says why it is still open.
  const listed = made.filter(
    one =>
      hasRun(one) ||
      !['interrupted', 'inconclusive'].includes(one.scenario.ending) ||
      one === made.at(-1) ||
      isUnexplained(one),
  )
  const attempts = listed.map(attempt => ({
    ...attempt,
    replaced: replacementOf(attempt, ran, retests) ?? repetitionOf(attempt, ran, planned),
  }))
  const rank = ({ result, countsAs }: CaseAttempt): number =>
    fromDecisive.indexOf(result === 'not run' ? result : (countsAs ?? result)) - (countsAs ? 0.5 : 0)
  const [decisive] = attempts
    .filter(counts)
    .reverse()
    .sort((a, b) => rank(a) - rank(b))
  const result = decisive?.result ?? (notApplicable === undefined ? 'not run' : 'not applicable')
  const steps = decisive?.steps ?? planned.steps.map(step => withoutAttempt(step, result))
  const whyNot =
    ran.length > 0
      ? message('case.edited-since', 'It was edited after its last run')
      : message('case.not-chosen', 'It was not selected')
  const reasons = decisive?.reasons ?? [notApplicable ?? whyNot]
  const attested = steps.some(step => step.attested !== undefined)
  const head = { id, title, preconditions, expected, covers, notApplicable, injects, dropped, shortened }
  return {
    ...head,
    result,
    attested,
    reasons,
    steps,
    attempts,
    decisive,
    ...flakiness(decisive, attempts.filter(hasRun)),
  }
}

function flakiness(
  decisive: CaseAttempt | undefined,
  ran: CaseAttempt[],
): Partial<Pick<CaseResults, 'flaky' | 'reasons'>> {
  if (decisive?.result !== 'fail' || decisive.countsAs) return {}
  const buildOf = ({ run: { report }, planned }: CaseAttempt): string =>
    [planned.digest, report.versions.build, ...report.productVersions.toSorted()].join()
  const passed = ran.filter(one => one.result === 'pass' && buildOf(one) === buildOf(decisive)).length
  return passed > 0 ? { flaky: true, reasons: decisive.reasons.toSpliced(1, 0, sayFlaky(passed, ran.length)) } : {}
}

/**
 * Repeating a case replaces an attempt without a result. It replaces a failure only if the case was edited, and with
 * `--strict` the same goes for an answer that was neither right nor wrong.
 */
function repetitionOf(attempt: CaseAttempt, ran: CaseAttempt[], current: PlannedCase): Replaced | undefined {
  const by = ran.findLast(later => !later.outdated && canReplace(later, attempt.run))?.run.label
  if (by === undefined || attempt.scenario.ending === 'unhealed') return undefined
  if (attempt.outdated) return { by, reason: sayEdited(attempt.planned, current) }
  if (['pass', 'fail'].includes(attempt.countsAs ?? attempt.result)) return undefined
  if (attempt.scenario.unexplained?.isAnswer && ran.some(({ run }) => isStrict(run))) return undefined
  return { by, reason: message('case.repeated', 'this attempt had no result, so the case was run again') }
}

function requirementsOf(plan: TestPlanEvent, earlier: TestPlanEvent[], cases: CaseResults[]): RowReport[] {
  const texts = new Map([...earlier, plan].flatMap(({ requirements = {} }) => Object.entries(requirements)))
  return [...new Set([...Object.keys(plan.requirements ?? {}), ...cases.flatMap(({ covers }) => covers)])].map(id => {
    const covering = cases.filter(({ covers }) => covers.includes(id))
    return {
      id,
      statement: texts.get(id) ?? '',
      source: '',
      outcome: outcomeOf(covering),
      provenBy: covering.map(one => one.id),
    }
  })
}

/**
 * A requirement is verified only if every applicable case that covers it passed, and none was dropped. Cases without
 * a fault cannot stand in for an inapplicable one that has a fault, or whose steps are not written down.
 */
function outcomeOf(covering: CaseResults[]): Outcome | undefined {
  const results = covering.map(({ result }) => result)
  if (results.includes('fail')) return 'fail'
  if (results.includes('inconclusive')) return 'unknown'
  if (!results.includes('pass') || results.includes('not run') || covering.some(one => one.dropped)) return undefined
  const lacksFault = covering.some(
    ({ result, injects, steps }) => result === 'not applicable' && (injects ?? steps.length === 0),
  )
  return lacksFault && !covering.some(({ decisive }) => decisive?.scenario.faults.length) ? undefined : 'pass'
}
