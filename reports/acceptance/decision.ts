// Decides whether the runs justify accepting the cluster. docs/results/acceptance.md has the rules.
import { severities, type Severity } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'
import { clusterKindOf } from '../cluster-kind.ts'
import { oneLine } from '../redact.ts'
import type { CheckReport, ScenarioReport } from '../model.ts'
import { inShort, sayFirst } from '../say.ts'
import { planIn } from '../test-plan/attempts.ts'
import { targetDigestsIn, targetEdits } from '../test-plan/edits.ts'
import { planResultsOf, type PlanResults } from '../test-plan/results.ts'
import { isIn } from '../verdict/replaced.ts'
import { requirementResults, type RequirementResult } from '../verdict/requirements.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { sayMadeIn, whyItRemains } from '../verdict/remaining-changes.ts'
import { combinedScope, countedScope, lacking, notCheckedName, notCheckedTitle, type Scope } from '../verdict/scope.ts'
import { byImportance } from '../verdict/topics.ts'
import { sayUnexplained } from '../verdict/unexplained.ts'
import { caseFindings, hasEverFailed } from './case-findings.ts'
import type { Details } from './details.ts'
import type { AcceptancePhrase } from './phrases.ts'
import { countingIn, type AcceptanceRun, type Tested } from './runs.ts'
import { outOfScopeIn } from './out-of-scope.ts'
import { countedEnding } from '../run-file.ts'
import { caseName } from '../test-plan/words.ts'

export type Decision = 'accepted' | 'accepted with reservations' | 'refused'

export interface AcceptanceDecision {
  decision: Decision
  /** how many of the attempts that count ran on a simulator, or on a cluster that Haywire started in containers */
  twin: 'all' | 'some' | 'none'
  findings: DecisionReason[]
  /** of the attempts that count */
  scope: Scope
  /** those of the test plan, or else of the product's documents */
  requirements: RequirementResult[]
}

/** One reason why the cluster is not accepted outright. */
export interface DecisionReason {
  kind: (typeof fromGravest)[number]
  /** what it is about: a scenario's title, a defect, or the text of an open issue */
  about: string
  /** further details, if any */
  why: string
  /** for a scenario: why it did not pass */
  shortfall?: Shortfall
  /** the short names of the checks that it is about */
  checks?: string[]
  severity?: Severity
}

/** Why a scenario did not pass, in brief. What each check observed is in the scenario's record. */
export interface Shortfall {
  /** what went wrong besides the checks, such as a fault that never took effect */
  causes?: string[]
  /** the short names of the checks that failed or were inconclusive */
  checks: string[]
  /** a cause other than a check */
  reason?: AcceptancePhrase
}

export interface OpenIssue {
  text: string
  severity: Severity
  /** who raised it; for a comment on the dashboard, also in which run and when */
  who: string
  run?: string
  t?: number
  owner?: string
  due?: string
  closed?: string
}

const refusing = new Set<DecisionReason['kind']>([
  'broken',
  'failed case',
  'not healed',
  'incomplete',
  'not proven',
  'planted',
  'taken out',
])

export function refuses({ kind, severity }: DecisionReason): boolean {
  return refusing.has(kind) || severity === 'blocking'
}

export function acceptanceDecisionOf(
  tested: Tested[],
  runs: AcceptanceRun[],
  openIssues: OpenIssue[],
  plan: PlanResults | undefined = planResultsOf(runs),
): AcceptanceDecision {
  const scope = scopeOf(tested, runs)
  const requirements = plan?.requirements ?? documentedRequirements(tested, runs)
  const cases = plan?.cases ?? []
  const findings = [
    ...caseFindings(cases),
    ...notVerified(requirements),
    ...tested
      .filter(({ isCase }) => !isCase)
      .flatMap(({ title, decisive: { scenario } }): DecisionReason[] => {
        const ending = scenario.countsAs ?? scenario.ending
        return ending === 'pass'
          ? []
          : [{ kind: kindOf[ending], about: title, why: '', shortfall: shortfallOf(scenario) }]
      }),
    ...tested.flatMap(one => expectedFailures(one, cases)),
    ...flakyIn(tested, runs, cases),
    ...runs.flatMap(passedLater),
    ...tested.flatMap(testedAgain),
    ...runs.flatMap(run => damageOf(run, isRetested(run, tested, runs))),
    ...runs.flatMap(endedOtherwise),
    ...runs.flatMap(withheldUndos),
    ...leftOut(scope, runs),
    ...unique(runs.flatMap(({ report }) => report.planted)).map(({ name, what }): DecisionReason => ({
      kind: 'planted',
      about: name,
      why: what,
    })),
    ...[...new Set(runs.flatMap(({ report }) => report.without))].map((check): DecisionReason => ({
      kind: 'taken out',
      about: check,
      why: '',
    })),
    ...openIssues
      .filter(({ closed }) => closed === undefined)
      .map(({ text, severity }): DecisionReason => ({ kind: 'reservation', about: text, why: '', severity })),
  ]
  const passed = tested.some(
    ({ decisive: { scenario } }) =>
      scenario.ending === 'pass' || (scenario.countsAs === 'pass' && scenario.scope.passed > 0),
  )
  const refused = !passed || findings.some(refuses)
  const deciding = [...tested, ...cases].flatMap(({ decisive }) => decisive?.run ?? [])
  const counting = deciding.map(({ report }) => clusterKindOf(report.target) !== 'real')
  return {
    decision: refused
      ? 'refused'
      : findings.some(({ kind }) => kind !== 'tested again') || tested.some(mayHaveFailed) || cases.some(hasEverFailed)
        ? 'accepted with reservations'
        : 'accepted',
    twin: counting.length > 0 && counting.every(Boolean) ? 'all' : counting.some(Boolean) ? 'some' : 'none',
    findings: findings.toSorted((a, b) => gravity(a) - gravity(b)),
    scope,
    requirements,
  }
}

/** A known weakness is a reservation even if it did not show this time, because many are intermittent. */
function expectedFailures({ title, attempts }: Tested, cases: PlanResults['cases']): DecisionReason[] {
  const entries = attempts.flatMap(({ scenario }) => scenario.scope.expectedFailures ?? [])
  return Array.from(
    Map.groupBy(entries, ({ reason }) => reason),
    ([why, those]) => {
      const failed = those.filter(({ result }) => result === 'failed')
      const checks = [...new Set((failed.length > 0 ? failed : those).map(one => one.title))]
      return {
        kind: failed.length > 0 ? 'expected failure' : 'known weakness',
        about:
          cases
            .filter(({ id }) => those.some(one => one.case === id))
            .map(caseName)
            .join('; ') || title,
        why,
        checks,
      }
    },
  )
}

/** It only explains a failure, which has a reason of its own. */
function flakyIn(tested: Tested[], runs: AcceptanceRun[], cases: PlanResults['cases']): DecisionReason[] {
  const ids = runs.flatMap(({ concluded }) => concluded?.scenarios ?? []).flatMap(({ id, flaky }) => (flaky ? id : []))
  return [
    ...tested.filter(({ id }) => ids.includes(id)).map(({ title }) => title),
    ...cases.filter(({ flaky }) => flaky).map(caseName),
  ].map(about => ({ kind: 'flaky', about, why: '' }))
}

/** The scenarios of a resumed suite whose earlier attempt the cluster may have kept from a result. */
function passedLater({ concluded }: AcceptanceRun): DecisionReason[] {
  return (concluded?.scenarios ?? []).flatMap(one =>
    one.unexplained && countedEnding(one) === 'pass'
      ? { kind: 'unexplained attempt', about: one.title, why: sayUnexplained(one.unexplained) }
      : [],
  )
}

function documentedRequirements(tested: Tested[], runs: AcceptanceRun[]): RequirementResult[] {
  return requirementResults([
    ...countingIn(tested).flatMap(({ scenario }) => scenario.rows),
    ...runs.flatMap(({ report }) => report.requirements).map(one => ({ ...one, outcome: undefined })),
  ])
}

function notVerified(requirements: RequirementResult[]): DecisionReason[] {
  const ids = requirements.filter(({ outcome, optional }) => outcome === undefined && !optional).map(({ id }) => id)
  return ids.length > 0 ? [{ kind: 'requirements not run', about: sayFirst(ids, 8), why: '' }] : []
}

/**
 * A later pass does not cancel a failed check or an error of the product, even if the signatories agree to count the
 * later run. An incomplete run may have lost a failure.
 */
function mayHaveFailed({ attempts }: Tested): boolean {
  return attempts.some(
    ({ run, scenario }) =>
      incomplete(run).length > 0 ||
      scenario.checks.some(({ verdict }) => verdict === 'fail') ||
      scenario.stages.some(({ steps }) => steps.some(({ productError }) => productError)),
  )
}

const kindOf = {
  fail: 'broken',
  unhealed: 'not healed',
  inconclusive: 'not proven',
  interrupted: 'not proven',
  unfit: 'not proven',
  skipped: 'not tested',
} as const

const reasons: Partial<Record<ScenarioReport['ending'], AcceptancePhrase>> = {
  interrupted: 'it-was-stopped-before-its-end',
  unfit: 'it-could-not-begin-cluster',
  skipped: 'this-cluster-lacks-something',
}

export function shortfallOf({ ending, checks, endedEarly, causes }: ScenarioReport): Shortfall {
  const early = endedEarly === undefined ? undefined : 'it-ended-early'
  const reason = reasons[ending] ?? (ending === 'inconclusive' ? early : undefined)
  if (reason) return { causes, checks: [], reason }
  // A failed heal must not hide the checks that failed beside it.
  const wanted = checks.some(({ verdict }) => verdict === 'fail') ? 'fail' : 'unknown'
  const open = checks.filter(({ verdict, undecided }) => verdict === wanted && undecided === undefined)
  if (open.length > 0) return { causes, checks: open.map(({ title }) => title), reason: early }
  const isLate = checks.some(({ undecided }) => undecided === 'late host')
  return { causes, checks: [], ...(isLate && { reason: 'host-of-tests-was-too-busy' }) }
}

/** The verdicts that count: those of the scenarios, and those on the time between them. */
export function countingChecks(
  tested: Tested[],
  runs: AcceptanceRun[],
): Pick<CheckReport, 'name' | 'title' | 'topic' | 'verdict'>[] {
  return [
    ...countingIn(tested).flatMap(({ scenario }) => scenario.checks),
    ...runChecksIn(tested, runs).map(({ check, title = check, ...result }) => ({ ...result, name: check, title })),
  ]
}

function runChecksIn(tested: Tested[], runs: AcceptanceRun[]): JudgedRun['runChecks'] {
  return runs.flatMap(run => (isRetested(run, tested, runs) ? [] : (run.concluded?.runChecks ?? [])))
}

/** Every attempt that counts contributes, so a run with a limit does not hide one without. */
function scopeOf(tested: Tested[], runs: AcceptanceRun[]): Scope {
  const runChecks = runChecksIn(tested, runs)
  const compared = [...countingIn(tested).map(({ run }) => run), ...runs.slice(-1)]
  return combinedScope([
    ...countingIn(tested).map(({ scenario }) => scenario.scope),
    { ...countedScope(runChecks, []), caveats: targetEdits(compared.map(targetDigestsIn)) },
  ])
}

/** A check that was disabled with `--without` has a reason of its own. */
function leftOut(scope: Scope, runs: AcceptanceRun[]): DecisionReason[] {
  const takenOut = runs.flatMap(({ report }) => report.without)
  const outOfScope = outOfScopeIn(scope, runs)
  const titles = lacking(scope.notChecked)
    .filter(item => !takenOut.includes(notCheckedName(item)) && !outOfScope.includes(notCheckedTitle(item)))
    .toSorted(byImportance)
    .map(notCheckedTitle)
  return titles.length > 0 ? [{ kind: 'not checked', about: '', why: '', checks: [...new Set(titles)] }] : []
}

/** Names the run by its folder, because one without an end may have no scenario to be listed under. */
function incomplete({ label, path, concluded }: AcceptanceRun): DecisionReason[] {
  const damage = concluded?.damage ?? []
  return damage.length > 0 ? [{ kind: 'incomplete', about: `${label} (${path})`, why: damage.join('; ') }] : []
}

/** An incomplete run of a test plan is only a reservation if it was merely killed, or its cases were run again. */
function damageOf(run: AcceptanceRun, isReplaced: boolean): DecisionReason[] {
  if (!isReplaced && !run.concluded?.killed) return incomplete(run)
  const killed = run.concluded?.killed && { why: message('case.run-killed', 'Haywire was stopped abruptly') }
  return planIn(run) ? incomplete(run).map(reason => ({ ...reason, ...killed, kind: 'cut short' })) : []
}

/** Whether later runs replace every scenario of this one: as agreed retests, or by repeating its cases. */
function isRetested(run: AcceptanceRun, tested: Tested[], runs: AcceptanceRun[]): boolean {
  const { concluded, path } = run
  const isFollowed = runs.slice(runs.indexOf(run) + 1).some(later => !later.retake && planIn(later))
  if (planIn(run)) return isFollowed && !countingIn(tested).some(one => isIn(path, one.run))
  const attempts = tested.flatMap(({ attempts }) => attempts.filter(({ run }) => run.path === path))
  return (
    attempts.length > 0 &&
    attempts.length === concluded?.scenarios.length &&
    attempts.every(({ replaced }) => replaced?.reason !== undefined)
  )
}

const fromGravest = [
  'not healed',
  'failed case',
  'broken',
  'flaky',
  'incomplete',
  'planted',
  'taken out',
  'not proven',
  'expected failure',
  'reservation',
  'withheld undo',
  'known weakness',
  'product error',
  'unexplained attempt',
  'dropped case',
  'edited case',
  'other version',
  'cases not run',
  'cut short',
  'not tested',
  'requirements not run',
  'not checked',
  'tested again',
] as const

function gravity({ kind, severity }: DecisionReason): number {
  return fromGravest.indexOf(kind) + (severity ? severities.indexOf(severity) / 10 : 0)
}

/** The cluster may still have such a change, although every step has passed. */
function withheldUndos({ judged: { remainingChanges = [] } }: AcceptanceRun): DecisionReason[] {
  return remainingChanges.flatMap((change): DecisionReason[] =>
    change.withheld ? [{ kind: 'withheld undo', about: sayMadeIn(change), why: whyItRemains[change.why] }] : [],
  )
}

/** An attempt that did not pass and was replaced by an agreed retest is still listed on the first page. */
function testedAgain({ title, attempts }: Tested): DecisionReason[] {
  return attempts.flatMap(({ scenario, replaced }) =>
    replaced?.reason === undefined || scenario.ending === 'pass'
      ? []
      : [{ kind: 'tested again' as const, about: title, why: replaced.reason }],
  )
}

/** A run may have ended worse than each of its scenarios: it was not healed, or a check of the whole run failed. */
function endedOtherwise({ concluded, label, history }: AcceptanceRun): DecisionReason[] {
  if (!concluded) return []
  const { verdict, scenarios, reasons, damage, runChecks } = concluded
  const failed = runChecks.filter(check => check.verdict === 'fail')
  // A skipped case has a reason of its own, unless a later run has made up for it.
  const onlySkipped =
    planIn({ history }) !== undefined && concluded.scope.skipped.length > 0 && concluded.scope.undecided === 0
  const isExplained =
    verdict === 'pass' ||
    scenarios.some(scenario => countedEnding(scenario) === verdict) ||
    (verdict === 'fail' && failed.length > 0) ||
    (verdict === 'inconclusive' && (damage.length > 0 || onlySkipped))
  return [
    ...failed.map((check): DecisionReason => ({
      kind: 'broken',
      about: label,
      why: `${check.title ?? check.check}: ${inShort(check)}`,
    })),
    ...(isExplained ? [] : [{ kind: kindOf[verdict], about: label, why: reasons[0]?.why ?? '' }]),
  ]
}

function unique(planted: { name: string; what: string }[]): { name: string; what: string }[] {
  return [...new Map(planted.map(one => [one.name, one])).values()]
}

/**
 * Issues raised during a run keep their text and severity. An entry with the same text in details.yaml can add an
 * owner, a due date and a closing date.
 */
export function openIssuesIn(runs: AcceptanceRun[], { reservations: written = [] }: Details): OpenIssue[] {
  const alike = (text: string): string => oneLine(text).toLowerCase()
  const said = runs.flatMap(({ label, remarks }) =>
    remarks.flatMap(({ who, text, severity, t }) => {
      if (severity === undefined) return []
      const { owner, due, closed } = written.find(one => alike(one.text) === alike(text)) ?? {}
      return [{ who, text, severity, run: label, t, owner, due, closed }]
    }),
  )
  const texts = new Set(said.map(({ text }) => alike(text)))
  return [
    ...said,
    ...written.filter(({ text }) => !texts.has(alike(text))).map(one => ({ ...one, who: one.who ?? '' })),
  ]
}
