// The append-only, typed event log of a run: the single source of truth for every check and every report.
import { appendFileSync, statSync } from 'node:fs'
import { now, type RunClock } from '../time/clock.ts'
import { messageBehind, type Message } from '../message.ts'
import { lastLineOf, linesOf } from './lines.ts'
import { noMasks, type Masks } from './masks.ts'
import { registerLineReader } from './register-lines.ts'
import type { HistoryEvent } from './schema/line.ts'

export type { Dropped, FaultEvent, FaultPhase, PowerEvent } from './schema/fault.ts'
export type { LimitValues, Outcome } from './schema/fields.ts'
export type { HistoryEvent } from './schema/line.ts'
export type { OpEvent } from './schema/operation.ts'
export type { GoneOn, PauseEvent, RemarkEvent } from './schema/presenter.ts'
export type { EndEvent, Ending, ExpectedFailure, RunEvent, RunPlan } from './schema/run.ts'
export type { SampleEvent } from './schema/sample.ts'
export type { MayDiffer, ScenarioEvent, VerdictEvent } from './schema/scenario.ts'
export type { Attestation, Evidence, StepEvent } from './schema/step.ts'
export type { PlannedCase, PlannedStep, TestPlanEvent } from './schema/test-plan.ts'
export { effects, severities, type Effect, type Severity } from './vocabulary.ts'

type WithoutTime<E> = E extends HistoryEvent ? Omit<E, 't'> & { t?: number } : never
export type NewEvent = WithoutTime<HistoryEvent>

/** The event log of a run, sorted by time. Checks and reports derive everything from it. */
export type History = readonly HistoryEvent[]

/**
 * Appends events to a history file. Several processes may share the file: each write is one O_APPEND of complete lines,
 * which Linux does not interleave.
 */
export class HistoryWriter {
  readonly #path: string
  readonly clock: RunClock
  readonly masks: Masks

  constructor(path: string, clock: RunClock, masks: Masks = noMasks) {
    this.#path = path
    this.clock = clock
    this.masks = masks
  }

  get path(): string {
    return this.#path
  }

  /** Writes synchronously, and returns the events' times. An event without `t` gets the current time. */
  append(...events: NewEvent[]): number[] {
    const t = now(this.clock)
    const timed = events.map(event => ({ ...event, t: event.t ?? t, ...messagesOf(event) }))
    if (timed.length > 0) appendFileSync(this.#path, timed.map(event => this.masks.line(historyLine(event))).join(''))
    return timed.map(event => event.t)
  }
}

function messagesOf(event: NewEvent): { messages?: Message[] } {
  const messages = [...new Set(sentencesOf(event))].flatMap(text => (text && messageBehind(text)) || [])
  return messages.length > 0 ? { messages } : {}
}

function sentencesOf(event: NewEvent): (string | undefined)[] {
  switch (event.type) {
    case 'scenario':
      return [
        event.error,
        ...[...(event.unseen ?? []), ...(event.inapplicable ?? []), ...(event.exemptions ?? [])].map(({ why }) => why),
        ...Object.values(event.unwatched ?? {}),
        ...(event.lessEvidence ?? []),
      ]
    case 'step':
      return [event.title, event.expected, event.observed, event.seenLast, event.unwatched]
    case 'fault':
    case 'power':
      return [event.detail]
    case 'verdict':
      return [event.why, event.short, ...(event.details ?? []), event.told]
    case 'pause':
      return [event.title, ...(event.promised ?? [])]
    case 'test-plan':
      return event.cases.flatMap(({ steps }) => steps.map(({ title }) => title))
    case 'end':
      return event.scenarios.flatMap(({ why, spoiled }) => [why, spoiled])
    default:
      return []
  }
}

/** An event as a line of the file. */
export function historyLine(event: HistoryEvent): string {
  const { t, ...rest } = event
  return `${JSON.stringify({ t: Number(t.toFixed(3)), ...rest })}\n`
}

/** A history file is malformed. The message gives the line and the reason. */
export class HistoryError extends Error {
  override name = 'HistoryError'
}

const types = new Set([
  'run',
  'scenario',
  'step',
  'fault',
  'power',
  'sample',
  'op',
  'verdict',
  'pause',
  'remark',
  'test-plan',
  'end',
])

/** The file's current size in bytes. Writes are complete lines, so this is always the end of a line. */
export function endOfHistory(path: string): number {
  return statSync(path).size
}

/**
 * Reads a history file, which may be gzipped. With `after`, reads only the first (run) event and the events after that
 * byte offset. Unknown event types are ignored. A malformed line throws a `HistoryError`, except for a last line that
 * was cut short because the writer was killed.
 */
export function readHistory(path: string, { after = 0 } = {}): HistoryEvent[] {
  return eventsOf(linesOf(path, after), { path }).sort(byTime)
}

/** Whether the file ends in the middle of a line, which `readHistory` leaves out. */
export function hasTornLastLine(path: string): boolean {
  return typeof readLine(lastLineOf(path)) === 'string'
}

export function parseHistory(text: string, path = 'history'): HistoryEvent[] {
  return eventsOf(text.split('\n'), { path }).sort(byTime)
}

export function byTime(a: HistoryEvent, b: HistoryEvent): number {
  return a.t - b.t
}

/**
 * The events of consecutive lines, unsorted. The last of `lines` is the text after the last line break, which may be cut
 * short. `linesBefore` is the number of lines in the file before these.
 */
export function eventsOf(
  lines: Iterable<string>,
  { path, linesBefore = 0, readRegisterLine = registerLineReader() }: LineSource,
): HistoryEvent[] {
  const events: HistoryEvent[] = []
  let number = linesBefore
  let last: ReturnType<typeof readLine>
  for (const text of lines) {
    if (typeof last === 'string') throw new HistoryError(`${path}: line ${number}: ${last}`)
    if (last) events.push(last)
    number += 1
    last = readRegisterLine(text) ?? readLine(text)
  }
  return typeof last === 'object' ? [last, ...events] : events
}

interface LineSource {
  path: string
  linesBefore?: number
  readRegisterLine?: ReturnType<typeof registerLineReader>
}

/** Returns the event, or the line's problem as a string. An empty line or an unknown type gives undefined. */
function readLine(text: string): HistoryEvent | string | undefined {
  if (text === '') return undefined
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (cause) {
    return text.trim() === '' ? undefined : `not JSON: ${(cause as Error).message}`
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return 'not a JSON object'
  const { t, type } = value as { t?: unknown; type?: unknown }
  if (typeof t !== 'number' || !Number.isFinite(t)) return `"t" is not a number`
  if (typeof type !== 'string') return `"type" is not a string`
  return types.has(type) ? (value as HistoryEvent) : undefined
}
