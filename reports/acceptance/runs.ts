// Collects every attempt at every scenario from the runs, and decides which attempts count.
import { join } from 'node:path'
import type { RemarkEvent } from '../../harness/history/history.ts'
import { reportOf, type Glossary } from '../model.ts'
import type { Ending } from '../run-file.ts'
import { planIn } from '../test-plan/attempts.ts'
import { counts, hasRun, planResultsOf } from '../test-plan/results.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { openConcluded, type Opening } from '../verdict/open-run.ts'
import { replacementOf, type ReportedRun, type Retest, type ScenarioAttempt } from '../verdict/replaced.ts'

export interface AcceptanceRun extends ReportedRun {
  /** it is a further part of another run, such as a rerun after the test host was overloaded */
  retake: boolean
  /** judged by its own history only */
  judged: JudgedRun
  remarks: RemarkEvent[]
  /** the result including its reruns; undefined for a rerun */
  concluded: JudgedRun | undefined
}

export interface Attempt extends ScenarioAttempt {
  run: AcceptanceRun
}

/** One scenario with all its attempts. */
export interface Tested {
  id: string
  title: string
  /** in order of time */
  attempts: Attempt[]
  /** the worst attempt that counts; of equal ones, the last */
  decisive: Attempt
  /** it runs cases of a test plan, which are shown in its place; it then lists only the attempts that count */
  isCase: boolean
}

/** `folders`: the runs' folders, by their names in the report. */
export function readRuns(folders: Map<string, string>, glossary: Glossary, opening: Opening = {}): AcceptanceRun[] {
  return [...folders]
    .flatMap(([path, folder], index) => {
      // Only the last run can have parts that are still running.
      const alone = opening.alone && index === folders.size - 1
      return takesIn(path, folder, glossary, { ...opening, alone })
    })
    .toSorted((a, b) => a.report.startedAt.localeCompare(b.report.startedAt))
    .map((run, index) => ({ ...run, label: `R${index + 1}` }))
}

function takesIn(path: string, folder: string, glossary: Glossary, opening: Opening): AcceptanceRun[] {
  const { parts, run: concluded } = openConcluded(folder, glossary, opening)
  const runs = parts.map(({ path: part, history, run }) => {
    const own = part === '.' ? path : `${path}/${part}`
    return {
      label: '',
      path: own,
      retake: own !== path,
      judged: run,
      report: reportOf(history, run, glossary),
      history,
      remarks: history.outline.filter(event => event.type === 'remark'),
      folder: join(folder, part),
      concluded: own === path ? concluded : undefined,
      takes: Object.fromEntries(
        Object.entries(concluded.takes ?? {}).map(([id, take]) => [id, take === '.' ? path : `${path}/${take}`]),
      ),
    }
  })
  // A scenario whose cluster never came up is recorded only in conclusion.json.
  const told = new Set(runs.flatMap(({ report }) => report.scenarios.map(({ id }) => id)))
  const [first] = runs
  if (first && concluded.scenarios.some(({ id }) => !told.has(id)))
    first.report.scenarios.push(
      ...reportOf(first.history, concluded, glossary).scenarios.filter(({ id }) => !told.has(id)),
    )
  return runs
}

const fromWorst: Ending[] = ['unhealed', 'fail', 'interrupted', 'inconclusive', 'unfit', 'skipped', 'pass']

/** The scenarios of a test plan come last. */
export function testedIn(runs: AcceptanceRun[], retests: Retest[] = []): Tested[] {
  const attempts = runs.flatMap(run => run.report.scenarios.map(scenario => ({ run, scenario })))
  const atCases = planResultsOf(runs, retests)?.cases.flatMap(one => one.attempts) ?? []
  const counted = new Set(atCases.filter(one => counts(one) && hasRun(one)).map(({ scenario }) => scenario))
  const isCase = ({ run, scenario }: Attempt): boolean =>
    planIn(run)?.cases.some(one => one.scenario === scenario.id) ?? false
  const listed = [...attempts.filter(one => !isCase(one)), ...attempts.filter(({ scenario }) => counted.has(scenario))]
  return [...Map.groupBy(listed, ({ scenario }) => scenario.id)].flatMap(([id, those]) => {
    const all = those.map((one): Attempt =>
      isCase(one) ? one : { ...one, replaced: replacementOf(one, those, retests) },
    )
    const counting = all.filter(({ replaced }) => replaced === undefined)
    const gravity = ({ scenario: { ending, countsAs } }: Attempt): number =>
      fromWorst.indexOf(countsAs ?? ending) - (countsAs ? 0.5 : 0)
    const decisive = counting.reduce<Attempt | undefined>(
      (worst, one) => (worst === undefined || gravity(one) <= gravity(worst) ? one : worst),
      undefined,
    )
    return decisive ? [{ id, title: decisive.scenario.title, attempts: all, decisive, isCase: isCase(decisive) }] : []
  })
}

/** Every attempt that no other replaces. */
export function countingIn(tested: Tested[]): Attempt[] {
  return tested.flatMap(({ attempts }) => attempts.filter(({ replaced }) => replaced === undefined))
}
