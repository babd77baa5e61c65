// The cases of a test plan as JUnit and Allure list them: one entry for each, also if it did not run.
import { blankScenario, type ScenarioReport } from '../model.ts'
import type { Ending } from '../run-file.ts'
import type { CaseResults, RunReport } from '../test-plan/results.ts'
import { caseName, resultWords, type PlanResult } from '../test-plan/words.ts'
import type { Counting } from './run-entries.ts'

export const endingOf = {
  pass: 'pass',
  fail: 'fail',
  inconclusive: 'inconclusive',
  'not run': 'skipped',
  'not applicable': 'skipped',
} as const satisfies Record<PlanResult, Ending>

export function caseEntry(planCase: CaseResults, report: RunReport): Counting {
  const { id, expected, result, decisive, flaky } = planCase
  const ending = endingOf[result]
  const reasons = planCase.reasons.map(why => ({ why: ending === 'skipped' ? `${resultWords[result]}: ${why}` : why }))
  const rows = report.plan?.requirements.filter(({ provenBy }) => provenBy.includes(id)) ?? []
  const head = { id: `case/${id}`, system: report.target.system, title: caseName(planCase), ending, reasons, flaky }
  if (!decisive || ending === 'skipped')
    return { report, planCase, scenario: { ...blankScenario(head), expected, rows }, path: '.' }
  const { run, from, to, outages, countsAs } = decisive
  // In a chain, a check that failed another case is not this one's failure.
  const checks = decisive.scenario.checks.filter(({ verdict }) => verdict !== 'fail' || result === 'fail')
  const unseen = decisive.scenario.unseen.filter(({ notApplicable }) => !notApplicable)
  const scenario: ScenarioReport = {
    ...decisive.scenario,
    ...head,
    expected,
    rows,
    from,
    to,
    checks,
    unseen,
    outages,
    countsAs,
  }
  return { report: run.report, planCase, scenario, path: run.folder }
}

/** One line for each attempt, if the case has more than the one that counts. */
export function attemptLines({ attempts, decisive }: CaseResults): string[] {
  if (attempts.every(attempt => attempt === decisive)) return []
  return attempts.map((attempt, index) => {
    const {
      run,
      result,
      reasons: [reason],
    } = attempt
    const which = `Attempt ${index + 1} (${run.report.run}${attempt === decisive ? ', counts' : ''})`
    return [which, resultWords[result], reason].filter(Boolean).join(': ')
  })
}
