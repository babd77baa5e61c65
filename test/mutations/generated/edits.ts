// Edits that keep a history consistent with itself, so that a check can object only to what a mutation is about.
import type { History, HistoryEvent, OpEvent, PowerEvent, SampleEvent } from '../../../harness/history/history.ts'
import { isSample, within, withValue, type Span } from '../recording.ts'

export const roleProbes = /^(flight|word)$/

/** Replaces each chosen event with any number of events. */
export function replacing<E extends HistoryEvent>(
  history: History,
  chosen: E[],
  change: (event: E) => HistoryEvent | HistoryEvent[],
): History {
  const all = new Set<HistoryEvent>(chosen)
  return history.flatMap(event => (all.has(event) ? change(event as E) : event))
}

export function samplesOf(history: History, probe: RegExp, node: string | undefined): SampleEvent[] {
  return history.filter(event => isSample(event, probe)).filter(sample => sample.node === node)
}

export function succeeded(history: History, f: string): OpEvent[] {
  return history.filter(event => event.type === 'op').filter(op => op.f === f && op.phase === 'ok')
}

/** The writes are not stored either. The recorded run had no reason to repeat them, so that check is left out. */
export function withFailedWrites(history: History, writes: OpEvent[], phase: 'fail' | 'info'): History {
  const edited = replacing(history, writes, write => ({ ...write, phase, error: 'exit code 1' }))
  return withoutChecks(withoutRecords(edited, writes), 'failed-writes-work-when-repeated')
}

/** The clients never sent these writes. */
export function withoutWrites(history: History, writes: OpEvent[]): History {
  const names = new Set(writes.map(({ value }) => value))
  return withoutRecords(history, writes).filter(event => !(event.type === 'op' && names.has(event.value)))
}

/** The final lists lack these records: all lists, or only that of `node`. */
export function withoutRecords(history: History, writes: OpEvent[], node?: string): History {
  const names = new Set(writes.map(({ value }) => value))
  const lists = succeeded(history, 'read').filter(list => node === undefined || list.node === node)
  return replacing(history, lists, list => ({
    ...list,
    value: (list.value as string[]).filter(name => !names.has(name)),
    contents: list.contents?.filter(([name]) => !names.has(name)),
  }))
}

export function withoutChecks(history: History, ...checks: string[]): History {
  return history.map(event =>
    event.type === 'scenario' && event.promises
      ? { ...event, promises: event.promises.filter(name => !checks.includes(name)) }
      : event,
  )
}

/** Roles, replication and status checks all agree that `node` is primary during `span`. */
export function withPrimary(history: History, node: string, span: Span): History {
  return history.map(event => {
    if (event.type !== 'sample' || event.value === undefined || !within(span, event)) return event
    if (roleProbes.test(event.probe)) return withValue(event, { holds: event.node === node })
    if (event.probe === 'shown-primary') return withValue(event, { primary: node })
    if (event.probe !== 'upstream') return event
    return { ...event, value: event.node === node ? { kind: 'none' } : { kind: 'node', name: node } }
  })
}

/** Moves the time at which a fenced node was found off. Undefined if no node was fenced. */
export function withFencing(history: History, move: (off: PowerEvent) => Partial<PowerEvent>): History | undefined {
  const off = history.find(event => event.type === 'power')
  if (!off) return undefined
  const moved = { ...off, ...move(off) }
  return replacing(history, [off], () => moved).filter(event => !(isSample(event, /^power$/) && event.t < moved.t))
}
