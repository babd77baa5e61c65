// The parts of a run between scenarios: from the end of one scenario's watch to the first step of the next.
import type { Check, ScenarioView } from '../../check.ts'
import type { History } from '../../history/history.ts'
import { outlineOf } from '../../history/outline.ts'
import { evidenceOf, lacks } from './evidence.ts'
import type { Finding } from './findings.ts'
import type { RoleHistory } from './primaries.ts'
import { watchOf } from './watch.ts'

export interface Interval {
  previous: ScenarioView
  next: ScenarioView | undefined
  /** when the interval ends */
  to: number
  /** its events, once for each source of the nodes' roles: flight records, and probes from outside */
  views: ScenarioView[]
}

/** A check of who is primary. What it guarantees also holds between scenarios. */
export interface PrimaryCheck extends Check {
  primaries(view: ScenarioView): RoleHistory
  /** Only violations. Flight recorders do not run between scenarios, so nothing counts as missing. */
  brokenIn(interval: Interval): Finding[]
}

export function isPrimaryCheck(check: Check): check is PrimaryCheck {
  return 'brokenIn' in check
}

/** One after each scenario that ended. It stops at the next fault or step, which may move the primary on purpose. */
export function intervalsOf(history: History, scenarios: readonly ScenarioView[]): Interval[] {
  const acts = outlineOf(history).filter(
    event => event.type === 'fault' || (event.type === 'step' && event.phase === 'begin'),
  )
  return scenarios.flatMap((previous, index) => {
    const ended = previous.end?.t
    if (ended === undefined) return []
    const from = watchOf(previous).to
    const to = acts.find(({ t }) => t > Math.max(from, ended))?.t ?? Infinity
    // Include the last fault event, because reasons count the time from it.
    const events = [...evidenceOf(previous).faults.slice(-1), ...history.filter(({ t }) => t > from && t < to)]
    const view = { ...previous, events }
    const views = lacks(view, 'recorder') ? [view] : [view, withoutRecorder(view)]
    return [{ previous, next: scenarios[index + 1], to, views }]
  })
}

function withoutRecorder(view: ScenarioView): ScenarioView {
  const { run } = view
  return run
    ? { ...view, run: { ...run, target: { ...run.target, lacks: [...(run.target?.lacks ?? []), 'recorder'] } } }
    : view
}
