// One verdict for a run that has several parts: reruns, workers or shards. A rerun never replaces a wrong result.
import { join } from 'node:path'
import type { Ending } from '../../harness/history/history.ts'
import { countedEnding, type RunFile, type ScenarioEnd } from '../run-file.ts'
import { madeInAll } from './figures.ts'
import { overall } from './overall.ts'
import type { RunVerdict } from './verdict.ts'

/** A run.json whose verdict, scenarios and figures come from `verdictOf`. */
export type JudgedRun = Omit<RunFile, keyof RunVerdict> & RunVerdict

export interface RunPart<R extends JudgedRun = JudgedRun> {
  /** its folder, relative to that of the first part */
  path: string
  run: R
}

export interface Concluding {
  /** the user named the scenarios, so a skipped one makes the run inconclusive */
  askedByName: boolean
  /** anything that was not checked makes the run inconclusive */
  strict?: boolean
  /** the verdict is no better than this */
  atBest?: Ending
  /** what is missing besides the damage of each part */
  damage?: string[]
}

/** Whether only an overloaded host kept the scenario from a result. Nothing else is rerun. */
export function mayBeRerun({ verdict, spoiled, failures = [] }: ScenarioEnd): boolean {
  const undecided = verdict === 'inconclusive' || verdict === 'unfit'
  return undecided && spoiled !== undefined && failures.every(failure => failure.verdict !== 'fail')
}

/** Whether a check failed unexpectedly, whatever else became of the run. */
export function showedWrongResult({
  scenarios,
  runChecks = [],
}: Pick<RunFile, 'scenarios'> & Partial<Pick<RunVerdict, 'runChecks'>>): boolean {
  return [...runChecks, ...scenarios.flatMap(({ failures = [] }) => failures.filter(({ expected }) => !expected))].some(
    ({ verdict }) => verdict === 'fail',
  )
}

export function concluded<R extends JudgedRun>(parts: [RunPart<R>, ...RunPart<R>[]], options: Concluding): R {
  const [first] = parts
  const counting = new Map<string, { part: RunPart<R>; scenario: R['scenarios'][number] }>()
  for (const part of parts)
    for (const scenario of part.run.scenarios) {
      const earlier = counting.get(scenario.id)
      if (!earlier || replaces(scenario, earlier.scenario)) counting.set(scenario.id, { part, scenario })
    }
  const chosen = [...counting.values()]
  const scenarios = chosen.map(({ scenario }) => scenario)
  const counted = <T extends { scenario?: string }>(of: (run: R) => T[]): T[] =>
    parts.flatMap(part => of(part.run).filter(({ scenario = '' }) => counting.get(scenario)?.part === part))
  const runChecks = parts.flatMap(part =>
    part.run.runChecks.filter(({ verdict }) => verdict === 'fail' || chosen.some(one => one.part === part)),
  )
  const damage = parts.flatMap(({ path, run }) => run.damage.map(why => (path === '.' ? why : `${path}: ${why}`)))
  const remainingChanges = parts.flatMap(({ run }) => run.remainingChanges ?? [])
  return {
    ...first.run,
    ...(remainingChanges.length > 0 && { remainingChanges }),
    ...overall({
      ...options,
      scenarios,
      runChecks,
      tolerances: parts.flatMap(({ run }) => run.scope.tolerances),
      damage: [...damage, ...(options.damage ?? [])],
      strict: options.strict === true || parts.some(({ run }) => run.strict),
    }),
    endedAt: parts.at(-1)?.run.endedAt ?? first.run.endedAt,
    scenarios,
    outages: counted(({ outages }) => outages),
    sightings: counted(({ sightings }) => sightings),
    convergences: counted(({ convergences }) => convergences),
    ...madeInAll(parts.flatMap(({ run }) => run.made)),
    takes: Object.fromEntries(
      chosen.map(({ part: { path, run }, scenario: { id } }) => [id, join(path, run.takes?.[id] ?? '.')]),
    ),
  }
}

function replaces(later: ScenarioEnd, earlier: ScenarioEnd): boolean {
  if (countedEnding(later) === 'fail' || later.verdict === 'unhealed') return earlier.verdict !== 'unhealed'
  if (later.verdict === 'unfit' || later.verdict === 'skipped') return false
  // A pass is repeated only for a scenario that ends every run, and a failed precondition showed nothing.
  return mayBeRerun(earlier) || ['pass', 'skipped', 'unfit'].includes(earlier.verdict)
}
