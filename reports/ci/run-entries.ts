// A run as JUnit and Allure list it: each scenario from the part that counts, and one entry for the run as a whole.
import { worst } from '../../harness/check.ts'
import type { Report, ScenarioReport } from '../model.ts'
import { gravestEnding } from '../verdict/overall.ts'
import { sayReasons } from '../verdict/reasons.ts'
import { combinedScope, sayNoLimit } from '../verdict/scope.ts'
import { stepNamer } from './stable-names.ts'

/** A scenario in the part of the run that counts for it. */
export interface Counting {
  report: Report
  scenario: ScenarioReport
  /** that part's folder, relative to the run's */
  path: string
}

/**
 * The scenarios, and after them an entry for the run-wide checks and for anything else that decided the verdict, such
 * as damage or `--strict`. So the list as a whole never looks better than the run.
 */
export function entriesOf(
  report: Report,
  counting: Counting[] = report.scenarios.map(scenario => ({ report, scenario, path: '.' })),
): Counting[] {
  const explained = gravestEnding(['pass', ...counting.map(({ scenario }) => scenario.ending)]) === report.ending
  if (explained && report.runChecks.length === 0) return counting
  const outcome = worst(['pass', ...report.runChecks.map(({ verdict }) => verdict)])
  const ending = explained ? (outcome === 'unknown' ? 'inconclusive' : outcome) : report.ending
  const reasons = explained
    ? report.runChecks
        .filter(({ verdict }) => verdict !== 'pass')
        .map(({ name, title, why }) => ({ check: name, title, why }))
    : report.reasons
  const scenario: ScenarioReport = {
    id: `${report.target.system}/whole-run`,
    system: report.target.system,
    title: 'the run as a whole',
    ending,
    why: sayReasons(reasons),
    reasons,
    endedEarly: undefined,
    from: report.lengthMs,
    to: report.lengthMs,
    rows: [],
    stages: [],
    checks: report.runChecks,
    scope: combinedScope([]),
    unseen: [],
    faults: [],
    outages: [],
    made: [],
    limits: [],
  }
  return [...counting, { report, scenario, path: '.' }]
}

/** What a scenario left out, as the tests that JUnit and Allure show as skipped. */
export function skippedIn({ unseen, scope }: ScenarioReport, report: Report): { name: string; why: string }[] {
  const nameOf = stepNamer(report)
  return [
    ...unseen.map(({ name, title, why }) => ({
      name: name || nameOf(title),
      why: `not checked: ${name && `${title}: `}${why}`,
    })),
    ...(scope.noLimit.length > 0 ? [{ name: 'outage limit', why: `not checked: ${sayNoLimit(scope)}` }] : []),
  ]
}
