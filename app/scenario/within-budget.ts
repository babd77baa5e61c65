// Keeps a run's scenarios within `--budget`: starts only those that fit, and stops one that overruns.
import { endOfHistory, readHistory } from '../../harness/history/history.ts'
import { outlineOf } from '../../harness/history/outline.ts'
import { message } from '../../harness/message.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { Target } from '../../harness/target/target.ts'
import { either } from '../../harness/time/deadline.ts'
import { longestMs } from '../../harness/time/duration.ts'
import { remainingChangesIn } from '../../reports/verdict/remaining-changes.ts'
import { needsDestroy } from '../catalogue/choose.ts'
import { stoppedByHaywire, unfinished, type ScenarioResult } from './result.ts'
import type { Session } from './session.ts'

export function sayNoTime(): string {
  return message('budget.not-started', 'not started, to keep the time budget')
}

/** Whether it may not run before a scenario that was left for later. */
export function waitsForOthers(scenario: Scenario, target: Target): boolean {
  return target.testPlan !== undefined || isIrreversible(scenario, target)
}

/** No heal would rebuild a cluster that is half taken apart or half upgraded, or undo what a person has done. */
export function mustFinish(scenario: Scenario, target: Target): boolean {
  return Boolean(scenario.byHand) || isIrreversible(scenario, target)
}

function isIrreversible(scenario: Scenario, target: Target): boolean {
  return !target.twin && needsDestroy(target, scenario)
}

export async function withinBudget(
  scenario: Scenario,
  session: Session,
  conduct: () => Promise<ScenarioResult>,
): Promise<ScenarioResult> {
  const { context, interrupted, stoppedBy } = session
  const { budget, target } = context
  const expectedMs = budget?.expectedMs[scenario.id] ?? 0
  // A skipped scenario takes no time, and time is set aside for a closing one.
  if (!budget || expectedMs === 0 || scenario.onlyWith || interrupted.aborted || stoppedBy) return conduct()
  const leftMs = budget.stopAt - Date.now()
  if (expectedMs > leftMs || (session.hasPostponed && waitsForOthers(scenario, target))) {
    session.hasPostponed = true
    return { ...unfinished(scenario, sayNoTime()), unfinished: true, clusterInDoubt: false }
  }
  if (mustFinish(scenario, target)) return conduct()

  const why = message('budget.stopped', 'stopped and healed, to keep the time budget')
  const overrun = new AbortController()
  const offset = endOfHistory(context.historyPath)
  const stopIfHarmless = (): void => {
    if (!hasLastingChange(context.historyPath, offset)) overrun.abort(new Error(why))
  }
  // Not a `Deadline`, whose clock the holds of a scenario would stop.
  const timer = setTimeout(stopIfHarmless, Math.min(leftMs, longestMs))
  using stop = either(interrupted, overrun.signal)
  session.interrupted = stop.signal
  const result = await conduct().finally(() => {
    clearTimeout(timer)
    session.interrupted = interrupted
  })
  return interrupted.aborted ? result : stoppedByHaywire(result, why)
}

/** Only a later step can reverse an action without an `undo`, or a person's task. If unsure, the scenario goes on. */
function hasLastingChange(historyPath: string, after: number): boolean {
  try {
    return remainingChangesIn(outlineOf(readHistory(historyPath, { after }))).some(({ undo }) => undo === undefined)
  } catch {
    return true
  }
}
