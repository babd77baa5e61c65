// The settings that all processes of a run (runner, probes, guardian) share, as a JSON file in the state folder. Of the
// secrets, it has only those that are written in the target.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RunClock } from './time/clock.ts'
import type { Target } from './target/target.ts'
import type { ExpectedFailure } from './history/history.ts'

export interface RunContext {
  run: string
  runDir: string
  historyPath: string
  evidenceDir: string
  journalPath: string
  /** CLOCK_MONOTONIC at the run's start, in nanoseconds, as decimal digits */
  startNs: string
  startUtc: string
  target: Target
  seed: number
  scenarios: string[]
  /** checks left out on purpose, to show that a defect is missed without them */
  without: string[]
  /** checks whose first failure ends the scenario early */
  until: string[]
  /** the checks that the planted defects are meant to fail; no other failure ends a scenario before they have */
  expectedFailures?: string[]
  /** the entries of `--expected-failures`, unless the run is strict */
  excused?: ExpectedFailure[]
  /** the number of this run's lock on the cluster, if several test hosts share it */
  epoch?: number
  /** `--budget`: when the last scenario must end, as `Date.now()` gives it, and how long each should take */
  budget?: { stopAt: number; expectedMs: Record<string, number> }
  /** the run pauses for a presenter */
  paced?: boolean
  /** a person can answer, on the console or the dashboard */
  attended?: boolean
  /** the ids of the scenarios that are skipped otherwise */
  needPerson?: string[]
  /** names of the planted defects; empty for a clean twin and for every real cluster */
  defects: string[]
}

/** The channels that tell the scenario thread to begin and to stop. */
export const beginChannel = 'haywire-begin'
export const interruptChannel = 'haywire-interrupt'

/** The channel that carries the scenario thread's questions, and tells it what ended a pause. */
export const paceChannel = 'haywire-pace'

export function clockOf(context: Pick<RunContext, 'startNs' | 'startUtc'>): RunClock {
  return { startNs: BigInt(context.startNs), startUtc: context.startUtc }
}

export function readRunContext(path: string): RunContext {
  return JSON.parse(readFileSync(path, 'utf8')) as RunContext
}

export function writeRunContext(path: string, context: RunContext): void {
  writeFileSync(path, `${JSON.stringify(context, null, 2)}\n`)
}

/** The masked copy in the run's folder. The list of runs knows a run by this path. */
export function sharedContextPath({ runDir }: Pick<RunContext, 'runDir'>): string {
  return join(runDir, 'context.json')
}

/** Makes the names of this run's test data unique. */
export function uniqueOf({ seed }: Pick<RunContext, 'seed'>): string {
  return seed.toString(36).padStart(6, '0')
}
