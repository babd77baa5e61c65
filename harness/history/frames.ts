// Finds the scenarios of a history in its outline, so that the events of each can be read when they are needed.
import type { ScenarioView } from '../check.ts'
import type { RunEvent, ScenarioEvent } from './history.ts'
import type { Outline } from './outline.ts'
import type { HistoryReader } from './reader.ts'

/** A scenario without its events. */
export type ScenarioHead = Omit<ScenarioView, 'events'>

export interface ScenarioFrame extends ScenarioHead {
  /** The scenario's events are those from `from` to `to` inclusive. Either may be infinite. */
  from: number
  to: number
}

/** A history without scenario events counts as one. A scenario with no end event extends to the next, or to the end. */
export function framesOf(outline: Outline): ScenarioFrame[] {
  const run = outline.find(event => event.type === 'run')
  const marks = outline.filter(event => event.type === 'scenario')
  const begins = marks.filter(({ phase }) => phase === 'begin')
  if (begins.length === 0) return [{ ...headOf(run, undefined, undefined), from: -Infinity, to: Infinity }]
  return begins.map((begin, index) => {
    const nextT = begins[index + 1]?.t ?? Infinity
    const end = marks.find(
      ({ phase, scenario, t }) => phase === 'end' && t >= begin.t && t <= nextT && scenario === begin.scenario,
    )
    return { ...headOf(run, begin, end), from: begin.t, to: end?.t ?? nextT }
  })
}

/** Reads the scenario's events. The checks cache their analysis with the view, so do not keep it. */
export function viewOf({ from, to, ...head }: ScenarioFrame, history: HistoryReader): ScenarioView {
  return { ...head, events: history.between(from, to).filter(({ type }) => type !== 'run') }
}

/** The guardian may heal a killed scenario minutes after its clients have died, which is no stall of the cluster. */
export function untilKilled(view: ScenarioView): ScenarioView {
  if (!view.begin || view.end) return view
  const last = view.events.findLast(
    event => event.type === 'sample' || event.type === 'op' || (event.type === 'step' && event.check !== undefined),
  )
  return last ? { ...view, events: view.events.filter(({ t }) => t <= last.t) } : view
}

/** Reads one scenario after the other. */
export function* viewsIn(history: HistoryReader): Generator<ScenarioView> {
  for (const frame of framesOf(history.outline)) yield viewOf(frame, history)
}

export function isIn({ from, to }: Pick<ScenarioFrame, 'from' | 'to'>, { t }: { t: number }): boolean {
  return t >= from && t <= to
}

function headOf(
  run: RunEvent | undefined,
  begin: ScenarioEvent | undefined,
  end: ScenarioEvent | undefined,
): ScenarioHead {
  return { scenario: begin?.scenario, run, begin, end, bounds: { ...run?.bounds, ...begin?.bounds } }
}
