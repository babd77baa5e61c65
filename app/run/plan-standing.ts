// Where a test plan stands after all its runs: the cases that are left, and one exit code for the whole plan.
import type { ExpectedFailure, TestPlanEvent } from '../../harness/history/history.ts'
import { readRuns } from '../../reports/acceptance/runs.ts'
import { oneLine } from '../../reports/redact.ts'
import { count, inShort } from '../../reports/say.ts'
import { changeLines } from '../../reports/terminal/change-lines.ts'
import { words } from '../../reports/terminal/end-text.ts'
import { caseLines } from '../../reports/terminal/plan-lines.ts'
import { targetDigestsIn, targetEdits } from '../../reports/test-plan/edits.ts'
import {
  countingRuns,
  hasRun,
  isStrict,
  planResultsOf,
  countedResult,
  type CaseResults,
} from '../../reports/test-plan/results.ts'
import { sayCases } from '../../reports/test-plan/words.ts'
import { exitCodeOf, gravestEnding } from '../../reports/verdict/overall.ts'
import type { ExitCode } from '../exit.ts'
import { asUsage } from './folder.ts'
import { glossary } from './glossary.ts'
import { reservationLines } from '../../reports/test-plan/reservations.ts'
import { cut } from '../../reports/acceptance/report.ts'
import { expectedLines, qualified, sayPlace } from '../../reports/verdict/qualified.ts'
import { combinedScope, expectedThat, leavesOut, sayLeftOut } from '../../reports/verdict/scope.ts'
import { withPlainIds } from '../../reports/plain-ids.ts'
import { isLeft as isUnfinished } from '../../reports/verdict/left.ts'
import { longestTimes } from './budget.ts'

export interface PlanStanding {
  /** the ids of the cases that have no result as they are written now */
  left: string[]
  /** those of them that have never run to their end */
  unfinished: string[]
  /** by scenario, how long its longest attempt took */
  tookMs: Map<string, number>
  /** the ids of the cases that have begun in a run with this seed */
  ranWith(seed: number): string[]
  /** for `--json` */
  cases: Pick<CaseResults, 'id' | 'title' | 'result' | 'attested' | 'reasons' | 'flaky'>[]
  exitCode: ExitCode
  /** the verdict, and every case */
  summary: string
}

const endings = {
  pass: 'pass',
  'not applicable': 'pass',
  fail: 'fail',
  inconclusive: 'inconclusive',
  'not run': 'inconclusive',
} as const

/**
 * `current` is the plan as its file is now, and `entries` are today's expected failures of its chosen cases. Throws
 * ExitError 2 if a history cannot be read.
 */
export function standingOf(folders: string[], current: TestPlanEvent, entries: ExpectedFailure[] = []): PlanStanding {
  const runs = runsIn(folders)
  const hasFinished = ({ attempts }: CaseResults): boolean =>
    attempts.some(({ run, scenario, outdated }) => {
      const ended = runs.find(one => one === run)?.judged.scenarios.find(({ id }) => id === scenario.id)
      return !outdated && ended?.tookMs !== undefined && !isUnfinished(ended)
    })
  const { cases = [], remainingChanges } = planResultsOf(runs, [], current) ?? {}
  const between = runs.flatMap(({ concluded }) => concluded?.runChecks ?? []).filter(one => one.verdict === 'fail')
  const scope = combinedScope([...new Set(cases.flatMap(({ decisive }) => decisive?.scenario.scope ?? []))])
  const dropped = expectedThat('failed', scope).filter(one => isDropped(one, entries, current))
  const isIncomplete = runs.some(isStrict) && leavesOut(scope)
  const ending = gravestEnding([
    ...cases.map(one => endings[countedResult(one)]),
    between.length + dropped.length > 0 ? 'fail' : isIncomplete ? 'inconclusive' : 'pass',
  ])
  const word = qualified(words[ending], { verdict: ending, scope }).toUpperCase()
  const details = [
    ...caseLines({ cases }),
    ...expectedLines(scope).map(withPlainIds),
    ...between.map(check => `✗ between cases: ${oneLine(inShort(check))}`),
    ...dropped.map(one => oneLine(`✗ ${sayPlace(one)}: its failure is no longer listed in --expected-failures`)),
    ...(isIncomplete ? [oneLine(`--strict requires that nothing is skipped: ${sayLeftOut(scope)}`)] : []),
    ...reservationLines(cases).map(line => `reservation: ${cut(line)}`),
    ...changeLines(remainingChanges),
    ...targetEdits([...countingRuns(cases), ...runs.slice(-1)].map(targetDigestsIn)).map(note => `note: ${note}`),
  ]
  return {
    left: cases.filter(isLeft).map(({ id }) => id),
    unfinished: cases.filter(one => isLeft(one) && !hasFinished(one)).map(({ id }) => id),
    tookMs: longestTimes(runs.flatMap(({ judged }) => judged.scenarios)),
    ranWith: seed =>
      cases.flatMap(({ id, attempts }) =>
        attempts.some(one => hasRun(one) && one.run.report.seed === seed) ? id : [],
      ),
    cases: cases.map(({ id, title, result, attested, reasons, flaky }) => ({
      id,
      title,
      result,
      attested,
      reasons,
      flaky,
    })),
    exitCode: exitCodeOf[ending],
    summary: [
      `${word}: the whole plan after ${count(folders.length, 'run')}, ${sayCases({ cases })}`,
      ...details.map(line => `  ${line}`),
    ].join('\n'),
  }
}

function runsIn(folders: string[]): ReturnType<typeof readRuns> {
  try {
    return readRuns(new Map(folders.map(folder => [folder, folder])), glossary())
  } catch (error) {
    throw asUsage('cannot read the runs of this plan', error)
  }
}

/** Whether no entry covers this failure any more. Only the entries of the chosen cases are known. */
function isDropped(failure: ExpectedFailure, entries: ExpectedFailure[], { cases }: TestPlanEvent): boolean {
  const covers = ({ case: id, check, step = failure.step }: ExpectedFailure): boolean =>
    id === failure.case && check === failure.check && step === (failure.step ?? step)
  return cases.some(({ id, chosen }) => chosen && id === failure.case) && !entries.some(covers)
}

function isLeft({ notApplicable, attempts, decisive }: CaseResults): boolean {
  if (decisive?.countsAs && !decisive.outdated) return decisive.countsAs !== 'pass'
  const results = attempts.filter(one => hasRun(one) && !one.outdated).map(({ result }) => result)
  return notApplicable === undefined && !results.includes('fail') && results.at(-1) !== 'pass'
}
