// Opens a run's folder and judges it by its history, whatever its run.json claims.
import { existsSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { hasTornLastLine, type Ending, type History, type RunEvent } from '../../harness/history/history.ts'
import { HistoryFile, type HistoryReader } from '../../harness/history/reader.ts'
import { Exhibits } from '../evidence.ts'
import type { Glossary } from '../glossary.ts'
import { hasResult, isRunFolder, readRun, type RunFile, type ScenarioEnd } from '../run-file.ts'
import { count, sayFirst } from '../say.ts'
import { concluded, type JudgedRun, type RunPart } from './conclusion.ts'
import { combinedScope } from './scope.ts'
import { verdictOf, type JudgedScenario, type Judging, type RunRecord } from './verdict.ts'
import { missingParts, resumedParts, suiteScenarios, type Conditions, type Suite } from './resumed.ts'
import { runAt } from '../test-plan/earlier-runs.ts'
import { message } from '../../harness/message.ts'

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
  /** gives the verdicts to use in place of those that a part has recorded */
  rejudge?(path: string): Judging['rejudged']
  /** Concludes a resumed suite anew: before its `next` part, or after the `last` command, which added some. */
  concluding?: { next?: Conditions; last?: Pick<RunFile, 'verdict' | 'scenarios'> }
}

type OpenPart = OpenRun & RunPart

/** One folder, without its reruns. A folder without run.json opens too, and is never a pass. */
export function openRun(folder: string, glossary: Glossary, judging: Judging = {}): OpenRun {
  const { history, damage, stored, unfinished } = readRecord(join(folder, 'history.jsonl'), folder)
  const record = { history, stored, unfinished, damage: stored ? damage : [...damage, 'the run has no run.json'] }
  return { history, run: { ...(stored ?? headOf(history.outline)), ...verdictOf(record, glossary, judging) } }
}

/** A run with its reruns, workers, shards and resumed parts: each part, and their common verdict. */
export function openConcluded(
  folder: string,
  glossary: Glossary,
  opening: Opening = {},
): { parts: [OpenPart, ...OpenPart[]]; run: JudgedRun } {
  const { strict, alone = false, concluding } = opening
  const stored = existsSync(join(folder, 'conclusion.json')) ? readRun(folder, 'conclusion.json') : undefined
  const hasEnded = stored !== undefined && !stored.resuming
  const open = (path: string): OpenPart => ({
    path,
    ...openRun(join(folder, path), glossary, { strict, rejudged: opening.rejudge?.(path) }),
  })
  const first = open('.')
  const parts = [first, ...(alone ? [] : partsIn(folder, { withKilled: !hasEnded && !concluding }).map(open))]
  const heads = alone || wholeRunOf(folder) !== resolve(folder) ? [] : parts.flatMap(suiteHeadOf)
  const asked = suiteScenarios([...heads, concluding?.next ?? {}])
  const unreached = asked
    .filter(({ id }) => !parts.some(({ run }) => has(run, id)))
    .map(one => notStarted(one, concluding ? concluding.last : stored))
  if (!stored && !concluding && parts.length === 1 && unreached.length === 0) return { parts: [first], run: first.run }

  const absent = absentFrom(parts, stored)
  const isResumed = concluding !== undefined || heads.some(({ resumes }) => resumes)
  const resumed = isResumed ? resumedParts(parts, concluding?.next) : undefined
  const [counted = first, ...more] = resumed?.counting ?? parts
  const rest = withoutHistory(first.run, [...(resumed ? [] : absent), ...unreached])
  // One command may have named its scenarios, and another one asked for all.
  const named = suiteScenarios(heads.filter(({ plan }) => plan?.askedByName))
  const skipped = [counted, ...more].flatMap(({ run }) => run.scenarios.filter(one => one.verdict === 'skipped'))
  const run = concluded([counted, ...more, { path: '.', run: rest }], {
    askedByName: resumed
      ? skipped.some(({ id }) => named.some(one => one.id === id))
      : (heads[0]?.plan?.askedByName ?? false),
    strict: strict === true || stored?.strict === true,
    atBest: concluding || opening.rejudge ? ofCommand(concluding?.last) : stored?.verdict,
    damage: [
      ...(hasEnded || concluding ? [] : [`the run has no end: ${stored ? notEnded.resumed : notEnded.first}`]),
      ...absent
        .filter(
          ({ verdict, unfinished }) =>
            verdict !== 'unfit' && verdict !== 'interrupted' && !(unfinished && verdict === 'inconclusive'),
        )
        .map(({ id }) => `the folder ${stored?.takes?.[id]} with the scenario ${id} is missing`),
      ...missingParts(heads),
    ],
  })
  const { again = run.again, endedAt = run.endedAt, rerun, resume, shard } = stored ?? run
  const [shown = first, ...others] = resumed?.shown ?? parts
  const place = ({ id }: ScenarioEnd): number => asked.findIndex(one => one.id === id)
  const latest = resumed && {
    versions: heads.at(-1)?.suite?.versions ?? run.versions,
    endedAt: parts.at(-1)?.run.endedAt,
    scenarios: run.scenarios.toSorted((a, b) => place(a) - place(b)),
    leftOut: run.leftOut?.filter(({ id }) => !has(run, id)),
  }
  return { parts: [shown, ...others], run: { ...run, again, rerun, resume, endedAt, shard, ...latest } }
}

const notEnded = {
  first: 'it has several parts but no conclusion.json',
  resumed: 'it was resumed, and that command has not ended',
}

/** The folder of the run that this one is a part of, or else itself. */
export function wholeRunOf(folder: string): string {
  return resolve(folder).replace(/(\/retakes\/\d+)+$/, '')
}

function suiteHeadOf({ history }: OpenRun): RunEvent[] {
  return history.outline.filter(event => event.type === 'run').filter(({ suite }) => suite)
}

function has({ scenarios }: JudgedRun, id: string): boolean {
  return scenarios.some(one => one.id === id)
}

/** Scenarios whose cluster never came up are recorded only in conclusion.json. */
function absentFrom(parts: OpenPart[], stored: RunFile | undefined): ScenarioEnd[] {
  return (stored?.scenarios ?? []).filter(
    ({ id }) => !parts.some(({ path, run }) => path === (stored?.takes?.[id] ?? '.') && has(run, id)),
  )
}

function notStarted(
  { id, title, covers, onlyWith }: Suite['scenarios'][number],
  told: Pick<RunFile, 'scenarios'> | undefined,
): ScenarioEnd {
  const why = message('suite.not-started', 'the run ended before it began')
  const unexplained = { id, title, covers, onlyWith, verdict: 'inconclusive', why, unfinished: true } as const
  return told?.scenarios.find(one => one.id === id) ?? unexplained
}

/** These endings are those of a command, whichever attempts count. */
function ofCommand(last: Pick<RunFile, 'verdict'> | undefined): Ending | undefined {
  return (['interrupted', 'unfit', 'unhealed'] as const).find(ending => ending === last?.verdict)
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
export function partsIn(folder: string, { withKilled = false } = {}): string[] {
  if (!existsSync(join(folder, 'retakes'))) return []
  return readdirSync(join(folder, 'retakes'))
    .toSorted((a, b) => Number(a) - Number(b))
    .map(name => `retakes/${name}`)
    .filter(part => isRunFolder(join(folder, part)) || (withKilled && runAt(join(folder, part))?.run.suite))
    .flatMap(part => [part, ...partsIn(join(folder, part), { withKilled }).map(own => `${part}/${own}`)])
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
