// Opens a run's folder and judges it by its history, whatever its run.json claims.
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { hasTornLastLine, type History } from '../../harness/history/history.ts'
import { HistoryFile, type HistoryReader } from '../../harness/history/reader.ts'
import { Exhibits } from '../evidence.ts'
import type { Glossary } from '../glossary.ts'
import { hasResult, isRunFolder, readRun, type RunFile, type ScenarioEnd } from '../run-file.ts'
import { count, sayFirst } from '../say.ts'
import { concluded, type JudgedRun, type RunPart } from './conclusion.ts'
import { combinedScope } from './scope.ts'
import { verdictOf, type JudgedScenario, type Judging, type RunRecord } from './verdict.ts'

export interface OpenRun {
  history: HistoryReader
  run: JudgedRun
}

export interface FileRecord extends RunRecord {
  history: HistoryFile
  damage: string[]
  stored?: RunFile
}

export interface Opening extends Pick<Judging, 'strict'> {
  /** leave out the other parts, because they may still be running */
  alone?: boolean
}

/** One folder, without its reruns. A folder without run.json opens too, and is never a pass. */
export function openRun(folder: string, glossary: Glossary, judging: Judging = {}): OpenRun {
  const { history, damage, stored, unfinished } = readRecord(join(folder, 'history.jsonl'), folder)
  const record = { history, stored, unfinished, damage: stored ? damage : [...damage, 'the run has no run.json'] }
  return { history, run: { ...(stored ?? headOf(history.outline)), ...verdictOf(record, glossary, judging) } }
}

/** A run with its reruns, workers and shards: each part, and their common verdict. */
export function openConcluded(
  folder: string,
  glossary: Glossary,
  { strict, alone = false }: Opening = {},
): { parts: [OpenRun & RunPart, ...(OpenRun & RunPart)[]]; run: JudgedRun } {
  const open = (path: string): OpenRun & RunPart => ({ path, ...openRun(join(folder, path), glossary, { strict }) })
  const [first, others] = [open('.'), alone ? [] : partsIn(folder).map(open)]
  const stored = existsSync(join(folder, 'conclusion.json')) ? readRun(folder, 'conclusion.json') : undefined
  if (!stored && others.length === 0) return { parts: [first], run: first.run }
  // Scenarios whose cluster never came up are recorded only in conclusion.json.
  const absent = (stored?.scenarios ?? []).filter(
    ({ id }) =>
      ![first, ...others].some(
        ({ path, run }) => path === (stored?.takes?.[id] ?? '.') && run.scenarios.some(one => one.id === id),
      ),
  )
  const lost = absent.filter(({ verdict }) => verdict !== 'unfit' && verdict !== 'interrupted')
  const run = concluded([first, ...others, { path: '.', run: withoutHistory(first.run, absent) }], {
    askedByName: false,
    strict: strict === true || stored?.strict === true,
    atBest: stored?.verdict,
    damage: [
      ...(stored ? [] : ['the run has no end: it has several parts but no conclusion.json']),
      ...lost.map(({ id }) => `the folder ${stored?.takes?.[id]} with the scenario ${id} is missing`),
    ],
  })
  const { again = run.again, endedAt = run.endedAt, shard } = stored ?? run
  return { parts: [first, ...others], run: { ...run, again, endedAt, shard } }
}

/** A history file. If `folder` is given, also its run.json and what is missing of its evidence. */
export function readRecord(path: string, folder?: string): FileRecord {
  const history = new HistoryFile(path)
  const torn = hasTornLastLine(path) ? ['the history is truncated: its last line is incomplete'] : []
  if (folder === undefined) return { history, damage: torn }
  const missing = missingEvidence(history.outline, folder)
  const stored = hasResult(folder) ? readRun(folder) : undefined
  return { history, damage: [...torn, ...missing], stored, unfinished: !stored && missing.length === 0 }
}

/** The folders of a run's other parts, relative to its own, in the order in which they were made. */
function partsIn(folder: string): string[] {
  if (!existsSync(join(folder, 'retakes'))) return []
  return readdirSync(join(folder, 'retakes'))
    .toSorted((a, b) => Number(a) - Number(b))
    .map(name => `retakes/${name}`)
    .filter(part => isRunFolder(join(folder, part)))
    .flatMap(part => [part, ...partsIn(join(folder, part)).map(own => `${part}/${own}`)])
}

/** A part that lists scenarios of which there is no history. None of them counts as passed. */
export function withoutHistory<R extends JudgedRun>(run: R, scenarios: ScenarioEnd[]): R {
  const ended = scenarios.map(({ id, title = id, why = '', ...rest }): JudgedScenario => ({
    failures: [],
    ...rest,
    id,
    title,
    why,
    verdict: rest.verdict === 'pass' ? 'inconclusive' : rest.verdict,
    scope: combinedScope([]),
  }))
  return { ...run, scenarios: ended, outages: [], sightings: [], convergences: [], made: [], runChecks: [], damage: [] }
}

function missingEvidence(history: History, folder: string): string[] {
  const exhibits = new Exhibits(folder)
  const paths = history.flatMap(event => (event.type === 'step' ? (event.evidence ?? []) : [])).map(({ path }) => path)
  const missing = [...new Set(paths)].filter(path => exhibits.resolve(path) === undefined)
  return missing.length === 0 ? [] : [`${count(missing.length, 'evidence file')} missing: ${sayFirst(missing)}`]
}

/** What run.json would say about a run that never wrote one. */
function headOf(history: History): Pick<RunFile, 'run' | 'target' | 'seed' | 'startedAt' | 'versions' | 'without'> {
  const run = history.find(event => event.type === 'run')
  return {
    run: run?.run,
    target: run?.target.name ?? 'unknown',
    seed: run?.seed ?? 0,
    startedAt: run?.clock.utc ?? new Date(0).toISOString(),
    versions: {},
    without: run?.plan?.without,
  }
}
