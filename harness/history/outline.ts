// The few events that give a history its structure, so that a search for one does not scan millions of operations.
import type { History, HistoryEvent, OpEvent, SampleEvent } from './history.ts'

export type OutlineEvent = Exclude<HistoryEvent, OpEvent | SampleEvent>
export type Outline = readonly OutlineEvent[]

const known = new WeakMap<History, { length: number; outline: Outline }>()

/** All events except operations and samples. The history may grow between calls. */
export function outlineOf(history: History): Outline {
  const entry = known.get(history)
  if (entry?.length === history.length) return entry.outline
  const outline = history.filter(isInOutline)
  known.set(history, { length: history.length, outline })
  return outline
}

export function isInOutline(event: HistoryEvent): event is OutlineEvent {
  return event.type !== 'op' && event.type !== 'sample'
}
