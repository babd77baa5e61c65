// Reads run.json, the summary that a run writes when it ends.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Convergence as Converged, Outage as Measured } from '../harness/check.ts'
import type { Ending, VerdictEvent } from '../harness/history/history.ts'
import type { Tally } from '../harness/presentation.ts'
import { decoded } from '../harness/text/saved-text.ts'
import type { Scope } from './verdict/scope.ts'
import type { Topic } from '../harness/topic.ts'

export type { Ending }

/** The outage after a fault; 0 ms if none was observed. The first release wrote only the required fields. */
export type RecordedOutage = Pick<Measured, 'fault' | 'ms' | 'errorMs'> & Partial<Measured> & InScenario

/** The recovery time: from the heal of a fault until the cluster is healthy. */
export type RecordedConvergence = Pick<Converged, 'fault' | 'ms'> & Partial<Converged> & InScenario

export interface InScenario {
  /** the scenario in which it was measured */
  scenario?: string
  boundMs?: number
  /** no limit is set for it */
  unbounded?: true
  /** the limit is a preset's, not the user's */
  limitOfPreset?: true
  /** why the scenario expects this outage to last until the heal */
  exempt?: string
  /** the other outages of the same fault */
  further?: OtherOutage[]
}

/** An outage besides the longest one of its fault. */
export interface OtherOutage extends Measured, Omit<InScenario, 'further'> {
  /** no check objects to it */
  tolerated: boolean
}

/** The part of run.json that reports read. */
export interface RunFile {
  verdict: Ending
  exitCode: number
  run?: string
  target: string
  seed: number
  startedAt: string
  endedAt?: string
  versions: Record<string, string>
  scenarios: ScenarioEnd[]
  outages: RecordedOutage[]
  /** the same outages as each observer saw them */
  sightings?: RecordedOutage[]
  convergences?: RecordedConvergence[]
  /** what clients wrote, the most important kind first */
  made?: Tally[]
  /** the first entry of `made`; version 0.1.0 wrote only this */
  accounts?: Omit<Tally, 'thing'>
  /** defects that were planted in the twin on purpose */
  planted?: { name: string; what: string }[]
  /** checks that were disabled with `--without` */
  without?: string[]
  /** scenarios of the system that were not selected */
  leftOut?: { id: string; why: string }[]
  /** its share of the scenarios, if several machines split them: `2/5` */
  shard?: string
  /** anything that was not checked makes it inconclusive */
  strict?: boolean
  /** the command that reruns it, as a new run */
  again?: string
  /** the command that repeats only what did not pass; in a suite, it adds attempts to this run */
  rerun?: string
  /** the ids of the scenarios that have not run to their end */
  left?: string[]
  /** the command that runs those */
  resume?: string
  /** the run is being resumed, or was killed during that, so this is how it stood before */
  resuming?: true
  /** what each node used at the end of the run; only `--soak` measures it */
  nodeUsage?: NodeUsage[]
  /** by scenario, the relative folder of the attempt that counts; absent if the run has only one part */
  takes?: Record<string, string>
}

/** Memory and disk space are in MiB, the latter by mount point. `error` is why the node was not measured. */
export type NodeUsage = { node: string } & (
  | { memoryMb: number; processes: number; usedMb: Record<string, number>; temporaryFiles?: number }
  | { error: string }
)

export interface ScenarioEnd {
  id: string
  title?: string
  verdict: Ending
  /** Set if all its failures were expected: what it adds to the verdict of the run instead of `fail`. */
  countsAs?: 'pass' | 'inconclusive' | undefined
  /** the cases that another case's expected failure kept from a result, if nothing else makes it inconclusive */
  uncovered?: string[]
  /** why it, or in a resumed suite an earlier attempt, has no result, unless the cause is on Haywire's side */
  unexplained?: Unexplained | undefined
  /** it failed in one attempt and passed in another */
  flaky?: true
  covers: string[]
  /** the option that added it to the run, if it is not a test of its own */
  onlyWith?: string
  /** from its first sample to its last, in ms */
  tookMs?: number
  why?: string
  /** how the test host was overloaded, if that is the only reason why there is no result */
  spoiled?: string
  /** the time budget or a kill kept it from its end, or its result is outdated */
  unfinished?: true
  /** in a resumed suite: each attempt that began, oldest first, with its relative folder */
  attempts?: { folder: string; verdict: Ending }[]
  /** the checks that did not pass */
  failures?: Failure[]
  /** the error that ended it early */
  endedEarly?: string
  /** what went wrong besides the checks, such as a fault that was never injected or a node that is off */
  causes?: string[]
  /** what was checked, and what was not */
  scope?: Scope
  /** what its clients wrote */
  made?: Tally[]
}

export interface Unexplained {
  why: string
  /** the cluster gave an answer that is neither right nor wrong, such as an error message */
  isAnswer?: true
}

export interface Failure extends Pick<VerdictEvent, 'undecided' | 'details'> {
  check: string
  /** the check's short name; older runs have none */
  title?: string
  /** the check's topic; older runs have none */
  topic?: Topic
  verdict: 'fail' | 'unknown'
  /** the reason that `--expected-failures` gives for it */
  expected?: string
  why: string
  /** `why` in one line, if that is shorter */
  short?: string
}

/** Throws SyntaxError if the file is not a run's result. */
export function readRun(runDir: string, file = 'run.json'): RunFile {
  const path = join(runDir, file)
  const run = parsed(path) as Partial<RunFile> | null
  if (!Array.isArray(run?.scenarios) || !Array.isArray(run.outages))
    throw new SyntaxError(`${path} is not the result of a run: it lacks the list of scenarios or of outages`)
  return run as RunFile
}

export function otherOutagesIn(outages: Pick<InScenario, 'further'>[]): OtherOutage[] {
  return outages.flatMap(({ further = [] }) => further)
}

/** What a scenario adds to the verdict of its run. */
export function countedEnding({ verdict, countsAs }: Pick<ScenarioEnd, 'verdict' | 'countsAs'>): Ending {
  return countsAs ?? verdict
}

/** The rerun command that reports show, unless `resume` already does the same. */
export function rerunOf({ again, rerun = again, resume }: RunFile): string | undefined {
  return rerun === resume ? undefined : rerun
}

/** The name of the build under test. The default is Haywire's own version, which includes the twins. */
export function buildOf({ versions: { build, haywire = 'of unknown version' } }: Pick<RunFile, 'versions'>): string {
  return build === undefined ? `haywire ${haywire}` : `build ${build}`
}

function parsed(path: string): unknown {
  try {
    return JSON.parse(decoded(readFileSync(path))[0])
  } catch (cause) {
    if (cause instanceof SyntaxError) throw new SyntaxError(`${path} is damaged: ${cause.message}`, { cause })
    throw cause
  }
}

/** The final result of a run, including its reruns. */
export function readConcluded(runDir: string): RunFile {
  return readRun(runDir, existsSync(join(runDir, 'conclusion.json')) ? 'conclusion.json' : 'run.json')
}

/** Whether the folder has a run.json, which is enough to compare it with other runs. */
export function hasResult(folder: string): boolean {
  return existsSync(join(folder, 'run.json'))
}

/** Whether the folder has the files that reports are generated from. */
export function isRunFolder(folder: string): boolean {
  return hasResult(folder) && existsSync(join(folder, 'history.jsonl'))
}

/** What clients wrote, whichever version recorded the run. */
export function madeIn({ made, accounts }: Pick<RunFile, 'made' | 'accounts'>): Tally[] {
  return made ?? (accounts ? [{ thing: 'account', ...accounts }] : [])
}

/** In a run's folder: the nodes' logs, if a scenario could not start. */
export const startLogsFolder = 'node-logs'
