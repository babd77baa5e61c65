// A run as JUnit and Allure list it: each scenario from the part that counts, and one entry for the run as a whole.
import { worst } from '../../harness/check.ts'
import { blankScenario, type ScenarioReport } from '../model.ts'
import { reservationsOf } from '../test-plan/reservations.ts'
import { changesOf, runsCases, type CaseResults, type RunReport } from '../test-plan/results.ts'
import { caseName } from '../test-plan/words.ts'
import { gravestEnding } from '../verdict/overall.ts'
import { sayChange } from '../verdict/remaining-changes.ts'
import { caseEntry } from './case-entries.ts'
import { stepNamer } from './stable-names.ts'
import { sayExemption } from '../../harness/scenario/exemption.ts'

/** A scenario in the part of the run that counts for it. */
export interface Counting {
  report: RunReport
  scenario: ScenarioReport
  /** that part's folder, absolute or relative to the run's */
  path: string
  /** set if the entry stands for a case of a test plan */
  planCase?: CaseResults
}

/**
 * The scenarios, and after them an entry for the run-wide checks and for anything else that decided the verdict, such
 * as damage or `--strict`. So the list as a whole never looks better than the run.
 */
export function entriesOf(
  report: RunReport,
  scenarios: Counting[] = report.scenarios.map(scenario => ({ report, scenario, path: '.' })),
): Counting[] {
  const notes = notesOn(report)
  const counting = [
    ...(report.plan?.cases ?? []).map(one => caseEntry(one, report)),
    ...scenarios.filter(({ scenario }) => !runsCases(scenario.id, report.plan)),
  ].map(entry => withNotes(entry, notes))
  const gravest = gravestEnding(['pass', ...counting.map(({ scenario }) => scenario.countsAs ?? scenario.ending)])
  // A case of an earlier run may be worse than this run.
  const explained = gravestEnding([gravest, report.ending]) === gravest
  if (explained && report.runChecks.length === 0) return counting
  const outcome = worst(['pass', ...report.runChecks.map(({ verdict }) => verdict)])
  const ending = explained ? (outcome === 'unknown' ? 'inconclusive' : outcome) : report.ending
  const reasons = explained
    ? report.runChecks
        .filter(({ verdict }) => verdict !== 'pass')
        .map(({ name, title, why }) => ({ check: name, title, why }))
    : report.reasons
  const {
    target: { system },
    lengthMs,
    runChecks,
  } = report
  const whole = blankScenario({ id: `${system}/whole-run`, system, title: 'the run as a whole', ending, reasons })
  const scenario = { ...whole, from: lengthMs, to: lengthMs, checks: runChecks }
  return [...counting, { report, scenario, path: '.' }]
}

/** `about` is the name of a case, or else the id of a scenario. */
type Note = { about: string; text: string }

function notesOn(report: RunReport): Note[] {
  const cases = report.plan?.cases ?? []
  return [
    ...reservationsOf(cases).map(({ about, why }) => ({ about, text: `reservation: ${why}` })),
    ...changesOf(report).map(change => {
      const planCase =
        cases.find(({ id }) => id === change.planStep?.case) ??
        cases.find(one => one.decisive?.scenario.id === change.scenario)
      return { about: planCase ? caseName(planCase) : change.scenario, text: `not undone: ${sayChange(change)}` }
    }),
  ]
}

function withNotes(entry: Counting, notes: Note[]): Counting {
  const { scenario, planCase } = entry
  const own = notes.flatMap(({ about, text }) => (about === (planCase ? caseName(planCase) : scenario.id) ? text : []))
  return {
    ...entry,
    scenario: { ...scenario, scope: { ...scenario.scope, caveats: [...own, ...scenario.scope.caveats] } },
  }
}

/** What a scenario left out, as the tests that JUnit and Allure show as skipped. */
export function skippedIn({ unseen, scope }: ScenarioReport, report: RunReport): { name: string; why: string }[] {
  const nameOf = stepNamer(report)
  return [
    ...unseen.map(({ name, title, why }) => ({
      name: name || nameOf(title),
      why: `not checked: ${name && `${title}: `}${why}`,
    })),
    ...(scope.exemptions ?? []).map(one => ({
      name: `${one.check} (exemption)`,
      why: `exempt: ${one.title}: ${sayExemption(one)}`,
    })),
  ]
}

/** `expected failure (OPS-12)`, if that check's failure is one. Without a check, if the whole scenario is excused. */
export function sayExcuse({ scenario, planCase }: Counting, check?: string): string | undefined {
  const { reasons } = planCase?.decisive?.scenario ?? scenario
  const { countsAs } = planCase?.decisive ?? scenario
  const own = reasons.filter(reason => (check === undefined ? countsAs === 'pass' : reason.check === check))
  const given = [...new Set(own.flatMap(({ expected }) => expected ?? []))]
  return given.length > 0 ? `expected failure (${given.join('; ')})` : undefined
}
