// Reruns scenarios that were inconclusive because the test host was overloaded, and never any others.
import { textOf } from '../../harness/text/error-text.ts'
import { existsSync } from 'node:fs'
import { join, relative } from 'node:path'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { waitForIdleHost } from '../../harness/host/host-pace.ts'
import { concluded, mayBeRerun, type Concluding } from '../../reports/verdict/conclusion.ts'
import { withoutHistory } from '../../reports/verdict/open-run.ts'
import { whileWaiting } from '../../reports/terminal/waiting.ts'
import type { CatalogueEntry } from '../catalogue/catalogue.ts'
import { ExitError } from '../exit.ts'
import { headOf, type RunResult, type ScenarioResult } from '../scenario/result.ts'
import { writeResult } from './folder.ts'

export interface RunAttempt {
  result: ConcludedRun
  runDir: string
}

/** A run and its reruns, in order. */
export type Attempts = [RunAttempt, ...RunAttempt[]]

/** A run with its reruns, holding for each scenario the attempt that counts. */
export interface ConcludedRun extends RunResult {
  /** by scenario, the folder of that attempt, relative to the first; present only if there was a rerun */
  takes?: Record<string, string>
}

/** How long a rerun waits for the load to drop, and how long after the end of the first attempt it may still start. */
const calmWithin: Duration = '5min'
const rerunsWithin: Duration = '60min'

export interface RerunOptions {
  /** the maximum number of reruns */
  reruns: number
  /** whether the cluster was left in a state that allows a rerun */
  mayGoOn?(attempt: RunAttempt): boolean
  signal: AbortSignal
  say(text: string): void
  /** waits for the host's load to drop (default: waitForIdleHost) */
  calm?: typeof waitForIdleHost
}

/**
 * Runs the scenarios, then reruns those that an overloaded host made inconclusive. All other verdicts stand. If a rerun
 * cannot start, the earlier results are kept.
 */
export async function withReruns(
  scenarios: CatalogueEntry[],
  run: (scenarios: CatalogueEntry[], earlier?: Attempts) => Promise<RunAttempt>,
  { reruns, mayGoOn = () => true, signal, say, calm = waitForIdleHost }: RerunOptions,
): Promise<Attempts> {
  const attempts: Attempts = [await run(scenarios)]
  const firstEnded = performance.now()
  for (;;) {
    const last = attempts.at(-1)
    const affected = last?.result.scenarios.filter(mayBeRerun) ?? []
    if (!last || affected.length === 0 || attempts.length > reruns) return attempts
    const why = whyNot(last) ?? (await waitForHost(affected))
    if (why !== undefined) {
      say(`no rerun: ${why}`)
      return attempts
    }
    // A closing scenario, such as the one for --hand-back, is part of every attempt.
    const again = scenarios.filter(
      ({ id, onlyWith }) => onlyWith !== undefined || affected.some(result => result.id === id),
    )
    try {
      attempts.push(await run(again, attempts))
    } catch (error) {
      if (!signal.aborted && !(error instanceof ExitError)) throw error
      say(`the rerun could not start: ${textOf(error)}`)
      return attempts
    }
  }

  function whyNot(last: RunAttempt): string | undefined {
    if (last.result.scenarios.some(({ verdict }) => verdict === 'unhealed')) return 'some faults are not healed'
    if (!mayGoOn(last)) return 'the cluster is not in its original state'
    return performance.now() - firstEnded > milliseconds(rerunsWithin)
      ? `the first attempt ended more than ${rerunsWithin} ago`
      : undefined
  }

  /** Waits for the load to drop. With several scenarios it prints only a count, since each has had its own line. */
  async function waitForHost(affected: ScenarioResult[]): Promise<string | undefined> {
    const [only] = scenarios.length === 1 ? affected : []
    const what =
      only?.spoiled?.split(';')[0] ??
      `the host was overloaded during ${affected.length} of ${scenarios.length} scenarios`
    say(`? ${what}; rerunning once the load drops`)
    try {
      return (await whileWaiting(calm({ within: calmWithin, signal }), 'the load on this host to drop', say))
        ? undefined
        : `the host was still overloaded after ${calmWithin}`
    } catch (error) {
      if (signal.aborted) return 'interrupted'
      throw error
    }
  }
}

/** Records scenarios that never ran, so that the run cannot pass without them. */
export function notRun(
  { result, runDir }: RunAttempt,
  scenarios: CatalogueEntry[],
  ending: Pick<ScenarioResult, 'verdict' | 'why' | 'unfinished'>,
): RunAttempt {
  const ended = scenarios.map(scenario => ({ ...headOf(scenario), ...ending, clusterInDoubt: false }))
  return { runDir, result: withoutHistory(result, ended) }
}

/** Combines the attempts into one result. */
export function conclude(
  attempts: Attempts,
  askedByName: boolean,
  options: Omit<Concluding, 'askedByName'> = {},
): ConcludedRun {
  const [first, ...others] = attempts
  if (others.length === 0 && !options.strict) return first.result
  const parts = others.map(({ result, runDir }) => ({ path: relative(first.runDir, runDir) || '.', run: result }))
  return concluded([{ path: '.', run: first.result }, ...parts], { ...options, askedByName })
}

/**
 * Returns a new folder inside the first attempt's, so that tools that keep or count runs see one run. Existing folders,
 * such as the reruns of a merged run, are kept.
 */
export function rerunFolder([first, ...others]: [Pick<RunAttempt, 'runDir'>, ...unknown[]]): string {
  const numbered = (n: number): string => {
    const folder = join(first.runDir, 'retakes', String(n))
    return existsSync(folder) ? numbered(n + 1) : folder
  }
  return numbered(others.length + 1)
}

/** Saves the combined result next to the first attempt's run.json, for summaries and coverage. */
export function writeConclusion(runDir: string, run: ConcludedRun): void {
  writeResult(runDir, 'conclusion.json', run)
}
