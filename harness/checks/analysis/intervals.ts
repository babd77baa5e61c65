// The parts of a run between scenarios: from the end of one scenario's watch to the first step of the next.
import type { Check, ScenarioView } from '../../check.ts'
import type { HistoryReader } from '../../history/reader.ts'
import { evidenceOf, lacks } from './evidence.ts'
import type { Finding } from './findings.ts'
import type { RoleHistory } from './primaries.ts'
import { observationWindowOf } from './windows.ts'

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

/** None after a scenario that did not end. It stops at the next fault or step, which may move the primary on purpose. */
export function intervalAfter(
  history: HistoryReader,
  { previous, next }: Pick<Interval, 'previous' | 'next'>,
): Interval | undefined {
  if (!previous.end) return undefined
  const from = observationWindowOf(previous).to
  const over = Math.max(from, previous.end.t)
  const act = history.outline.find(
    event => event.t > over && (event.type === 'fault' || (event.type === 'step' && event.phase === 'begin')),
  )
  const to = act?.t ?? Infinity
  const inside = history.between(from, to).filter(({ t }) => t > from && t < to)
  // Include the last fault event, because reasons count the time from it.
  const view = { ...previous, events: [...evidenceOf(previous).faults.slice(-1), ...inside] }
  return { previous, next, to, views: lacks(view, 'recorder') ? [view] : [view, withoutRecorder(view)] }
}

function withoutRecorder(view: ScenarioView): ScenarioView {
  const { run } = view
  return run
    ? { ...view, run: { ...run, target: { ...run.target, lacks: [...(run.target?.lacks ?? []), 'recorder'] } } }
    : view
}
