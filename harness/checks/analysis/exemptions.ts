// Gives a check that is exempt in one phase the history of the other phases.
import type { ScenarioView } from '../../check.ts'
import type { HistoryEvent, OpEvent } from '../../history/history.ts'
import type { ExemptPhase } from '../../history/vocabulary.ts'
import { defaultTimeoutMs } from '../../scenario/scenario.ts'
import { evidenceOf, memoized } from './evidence.ts'
import { stableMs } from './health.ts'
import { phasesOf, timelineOf } from './phases.ts'
import { mergeWindows, type TimeWindow } from './windows.ts'

/** The history without the samples and requests of a phase. Undefined if that phase lasted to the end. */
export const viewOutside: Record<ExemptPhase, (view: ScenarioView) => ScenarioView | undefined> = {
  preparation: memoized(view => withoutWindows(view, [phasesOf(view).baseline])),
  fault: memoized(view => withoutWindows(view, untilRecovered(view))),
  scenario: () => undefined,
}

/** From each fault until the recovery. A recovery that the next fault cuts short may have been a false start. */
function untilRecovered(view: ScenarioView): TimeWindow[] {
  const { episodes } = timelineOf(view)
  return mergeWindows(
    episodes.map(({ faults, requested, recovered, until }, index) => {
      const to = Math.max(recovered, ...faults.flatMap(({ phases }) => phases['proven-healed'] ?? []))
      const isCutShort = index < episodes.length - 1 && until - to < stableMs
      return { from: requested, to: isCutShort ? until : to }
    }),
  )
}

function withoutWindows(whole: ScenarioView, windows: TimeWindow[]): ScenarioView | undefined {
  const { ops, keptOps, last } = evidenceOf(whole)
  if (windows.some(({ to }) => to >= last)) return undefined
  const isExempt = ({ t, tookMs = 0 }: Pick<OpEvent, 't' | 'tookMs'>): boolean =>
    windows.some(({ from, to }) => t + tookMs >= from && t < to)
  const requests = Map.groupBy([...ops, ...keptOps], ({ client, id }) => `${client} ${id}`)
  const exemptOps = new Set([...requests.values()].filter(events => events.some(isExempt)).flat())
  const isKept = (event: HistoryEvent): boolean =>
    event.type === 'op' ? !exemptOps.has(event) : event.type !== 'sample' || !isExempt(event)
  return {
    ...whole,
    begin: whole.begin && { ...whole.begin, faultsMayOverlap: true },
    // Without any outage limit, no endpoint could return a moment after the nodes are healthy.
    bounds: { outageMs: defaultTimeoutMs, ...whole.bounds },
    events: whole.events.filter(isKept),
    exempt: { windows, whole },
  }
}
