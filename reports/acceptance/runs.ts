// Collects every attempt at every scenario from the runs, and decides which attempts count.
import { join } from 'node:path'
import type { RemarkEvent } from '../../harness/history/history.ts'
import type { HistoryReader } from '../../harness/history/reader.ts'
import { clusterKindOf } from '../cluster-kind.ts'
import { reportOf, type Glossary, type Report, type ScenarioReport } from '../model.ts'
import type { Ending } from '../run-file.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { openConcluded, type Opening } from '../verdict/open-run.ts'

export interface AcceptanceRun {
  /** its label in the report: `R1` */
  label: string
  /** its folder, as named in the list of evidence */
  path: string
  /** it is a further part of another run, such as a rerun after the test host was overloaded */
  retake: boolean
  /** judged by its own history only */
  judged: JudgedRun
  report: Report
  history: HistoryReader
  remarks: RemarkEvent[]
  folder: string
  /** the result including its reruns; undefined for a rerun */
  concluded: JudgedRun | undefined
  /** by scenario, the folder of the attempt that counts */
  takes: Record<string, string>
}

export interface Attempt {
  run: AcceptanceRun
  scenario: ScenarioReport
  /** why another attempt counts in its place */
  replaced?: Replaced
}

export interface Replaced {
  by: string
  /** the reason from details.yaml; absent for an automatic rerun */
  reason?: string
}

/** One scenario with all its attempts. */
export interface Tested {
  id: string
  title: string
  /** in order of time */
  attempts: Attempt[]
  /** the worst attempt that counts; of equal ones, the last */
  decisive: Attempt
}

/** A later run that the signatories count in place of an earlier one. */
export interface Retest {
  run: string
  replaces: string
  reason: string
}

/** `folders`: the runs' folders, by their names in the report. */
export function readRuns(folders: Map<string, string>, glossary: Glossary, opening: Opening = {}): AcceptanceRun[] {
  return [...folders]
    .flatMap(([path, folder]) => takesIn(path, folder, glossary, opening))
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

export function testedIn(runs: AcceptanceRun[], retests: Retest[] = []): Tested[] {
  const attempts = runs.flatMap(run => run.report.scenarios.map(scenario => ({ run, scenario })))
  return [...Map.groupBy(attempts, ({ scenario }) => scenario.id)].flatMap(([id, those]) => {
    const all = those.map((attempt): Attempt => ({ ...attempt, ...replacedBy(attempt, those, retests) }))
    const counting = all.filter(({ replaced }) => replaced === undefined)
    const gravity = ({ scenario }: Attempt): number => fromWorst.indexOf(scenario.ending)
    const decisive = counting.reduce<Attempt | undefined>(
      (worst, one) => (worst === undefined || gravity(one) <= gravity(worst) ? one : worst),
      undefined,
    )
    return decisive ? [{ id, title: decisive.scenario.title, attempts: all, decisive }] : []
  })
}

/** Every attempt that no other replaces. */
export function countingIn(tested: Tested[]): Attempt[] {
  return tested.flatMap(({ attempts }) => attempts.filter(({ replaced }) => replaced === undefined))
}

function replacedBy({ run, scenario }: Attempt, all: Attempt[], retests: Retest[]): Pick<Attempt, 'replaced'> {
  const take = run.takes[scenario.id]
  const counts = all.find(other => other.run.path === take)
  if (counts && counts.run !== run) return { replaced: { by: counts.run.label } }
  const inFolder = (name: string, { path }: AcceptanceRun): boolean =>
    path === name || path.startsWith(`${name}/retakes/`)
  for (const { run: later, replaces, reason } of retests) {
    const better = all.findLast(other => inFolder(later, other.run) && canReplace(other, run))
    if (better && inFolder(replaces, run)) return { replaced: { by: better.run.label, reason } }
  }
  return {}
}

const realism = { simulator: 0, twin: 1, containers: 1, real: 2 }

/** A retest must have run the scenario again, and simulators and containers prove nothing about a real cluster. */
function canReplace({ run: { report }, scenario }: Attempt, { report: earlier }: AcceptanceRun): boolean {
  const isWeaker = realism[clusterKindOf(report.target)] < realism[clusterKindOf(earlier.target)]
  return report.startedAt > earlier.startedAt && scenario.ending !== 'skipped' && !isWeaker
}
