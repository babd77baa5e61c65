// Finds the runs that a resumed run continues, even if their folders have been moved or renamed.
import { existsSync, readdirSync, realpathSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { eventsOf, HistoryError, type RunEvent, type TestPlanEvent } from '../../harness/history/history.ts'
import { linesOf } from '../../harness/history/lines.ts'

/** A run, as the first two lines of its history describe it. It may never have ended. */
export interface StartedRun {
  folder: string
  run: RunEvent
  plan?: TestPlanEvent
}

export type PlanRun = Required<StartedRun>

/** Their folders, oldest first. Throws a `HistoryError` if one is missing, because it may hold a failure. */
export function earlierRuns(runDir: string): string[] {
  const folder = realpathSync(runDir)
  return (planRunAt(folder)?.run.resumes ?? []).map(({ path, startedAt }) => {
    const isMeant = (found: PlanRun | undefined): boolean => found?.run.clock.utc === startedAt
    const found = [planRunAt(resolve(folder, path))].find(isMeant) ?? planRunsIn(dirname(folder)).find(isMeant)
    if (found) return found.folder
    throw new HistoryError(
      `${basename(folder)} resumes the run ${basename(path)} of ${startedAt}, which is missing. ` +
        `Put its folder in ${dirname(folder)}.`,
    )
  })
}

/** The runs of test plans that are directly in this folder. */
export function planRunsIn(parent: string): PlanRun[] {
  return runsIn(parent).filter(followsPlan)
}

export function runsIn(parent: string): StartedRun[] {
  return existsSync(parent) ? readdirSync(parent).flatMap(name => runAt(join(parent, name)) ?? []) : []
}

/** Undefined if the folder has no readable history, or its run followed no test plan. */
export function planRunAt(folder: string): PlanRun | undefined {
  return [runAt(folder)].find(followsPlan)
}

/** Undefined if the folder has no readable history. */
export function runAt(folder: string): StartedRun | undefined {
  const path = join(folder, 'history.jsonl')
  try {
    const [first = '', second = ''] = linesOf(path, 0)
    const [run] = eventsOf([first, ''], { path })
    const plan = eventsOf([second], { path }).find(event => event.type === 'test-plan')
    return run?.type === 'run' ? { folder: realpathSync(folder), run, plan } : undefined
  } catch {
    return undefined
  }
}

function followsPlan(started: StartedRun | undefined): started is PlanRun {
  return started?.plan !== undefined
}
