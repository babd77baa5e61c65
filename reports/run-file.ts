// run.json: what a run said of itself in the end.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Convergence as Converged, Outage as Measured } from '../harness/check.ts'
import type { Ending, VerdictEvent } from '../harness/history/history.ts'
import type { Tally } from '../harness/presentation.ts'
import { decoded } from '../harness/text/saved-text.ts'
import type { Scope } from './verdict/scope.ts'

export type { Ending }

/** Time without service after a fault; 0 ms: none was seen. The first version's runs hold no more than is required. */
export type RecordedOutage = Pick<Measured, 'fault' | 'ms' | 'errorMs'> & Partial<Measured> & InScenario

/** From the heal of a fault to a whole cluster. */
export type RecordedConvergence = Pick<Converged, 'fault' | 'ms'> & Partial<Converged> & InScenario

export interface InScenario {
  /** in which it was measured */
  scenario?: string
  boundMs?: number
  /** nobody states a limit for it */
  unbounded?: true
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
  /** the same outages as each place and protocol saw them */
  sightings?: RecordedOutage[]
  convergences?: RecordedConvergence[]
  /** what clients made; the most important first */
  made?: Tally[]
  /** the first of `made`: all that runs of version 0.1.0 tell of it */
  accounts?: Omit<Tally, 'thing'>
  /** defects that were planted in the twin on purpose */
  planted?: { name: string; what: string }[]
  /** checks that were taken out on purpose */
  without?: string[]
  /** scenarios of the system that were not asked for */
  leftOut?: { id: string; why: string }[]
  /** which part of all scenarios it was, where several machines shared them: `2/5` */
  shard?: string
  /** anything that was not checked makes it inconclusive */
  strict?: boolean
  /** the command that runs it again */
  again?: string
  /** by scenario, the folder of the take that counts, relative to this; only where something was taken again */
  takes?: Record<string, string>
}

export interface ScenarioEnd {
  id: string
  title?: string
  verdict: Ending
  covers: string[]
  /** the option that added it to the run, if it is not a test of its own */
  onlyWith?: string
  /** from its first look at the cluster to its last, in ms */
  tookMs?: number
  why?: string
  /** what this host did, where that alone is why nothing was shown */
  spoiled?: string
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

export interface Failure extends Pick<VerdictEvent, 'undecided'> {
  check: string
  /** the check's short name; older runs have none */
  title?: string
  verdict: 'fail' | 'unknown'
  why: string
  /** in one line, where that is shorter */
  short?: string
}

/** Throws SyntaxError where the file is no run's. */
export function readRun(runDir: string, file = 'run.json'): RunFile {
  const path = join(runDir, file)
  const run = parsed(path) as Partial<RunFile> | null
  if (!Array.isArray(run?.scenarios) || !Array.isArray(run.outages))
    throw new SyntaxError(`${path} is not the result of a run: it lacks the list of scenarios or of outages`)
  return run as RunFile
}

/** What was tested, by the name that the run was given; of a twin that is Haywire itself. */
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

/** How the run ended with what was taken again, where something was: of each scenario the take that counts. */
export function readConcluded(runDir: string): RunFile {
  return readRun(runDir, existsSync(join(runDir, 'conclusion.json')) ? 'conclusion.json' : 'run.json')
}

/** Whether a run ended in that folder: that is enough to compare it with others. */
export function hasResult(folder: string): boolean {
  return existsSync(join(folder, 'run.json'))
}

/** Whether a folder is a run's: it has what reports are made from. */
export function isRunFolder(folder: string): boolean {
  return hasResult(folder) && existsSync(join(folder, 'history.jsonl'))
}

/** What clients made, whichever version wrote it down. */
export function madeIn({ made, accounts }: Pick<RunFile, 'made' | 'accounts'>): Tally[] {
  return made ?? (accounts ? [{ thing: 'account', ...accounts }] : [])
}
