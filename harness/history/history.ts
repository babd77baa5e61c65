// The append-only, typed event log of a run: the single source of truth for every check and every report.
import { appendFileSync, readFileSync, statSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import type { NotedEndpoint } from '../endpoints/endpoint.ts'
import { now, type RunClock } from '../time/clock.ts'
import type { LogLists } from '../logs.ts'
import { messageBehind, type Message } from '../message.ts'

/**
 * Upper and lower limits a run is judged by, fixed before it starts. Keys end in their unit: `outageMs`,
 * `loadPerSecond`.
 */
export type LimitValues = Record<string, number>

/** The ids and values of the event's English sentences, for translation. Older histories have none. */
type WithMessages = { messages?: Message[] }

export type RunEvent = {
  t: number
  type: 'run'
  run: string
  target: {
    name: string
    system: string
    twin: boolean
    vip?: string
    /** where clients come in, where that is the target file's to say; `http`: they are asked by that as well */
    doors?: NotedEndpoint[]
    /** whether a client machine watches the VIP, too */ client?: boolean
    /** capabilities that checks need and this target has not: what only they could show was seen by nobody */
    lacks?: string[]
    /** the driver that switches the nodes' power; `engine` means that they are containers */
    power?: string
    nodes: { name: string; addresses: Record<string, string> }[]
  }
  bounds: LimitValues
  /** Where each bound comes from, by the bound's name. */
  boundSources?: Record<string, string>
  seed: number
  clock: { monotonicNs: string; utc: string }
  /** What the run was asked to do. A history that has a plan is complete only with its `end` event. */
  plan?: RunPlan
}
export type RunPlan = {
  scenarios: { id: string; title: string; covers: string[]; /** the option that added it */ onlyWith?: string }[]
  /** the user named the scenarios, so a skipped one makes the run inconclusive */
  askedByName: boolean
  /** checks that the user left out with `--without` */
  without: string[]
  /** `--strict`: anything that was not checked makes the run inconclusive */
  strict?: true
}
/** The run is over and nothing is being healed any more. Only remarks may follow. */
export type EndEvent = WithMessages & {
  t: number
  type: 'end'
  /** how many events the history had before this one, not counting remarks */
  events: number
  scenarios: {
    id: string
    ending: Ending
    why: string
    /** what an overloaded host did, if that is the only reason for the ending */
    spoiled?: string
  }[]
}
/** How a run or a scenario ended. `unfit`: a precondition failed. */
export type Ending = 'pass' | 'fail' | 'inconclusive' | 'skipped' | 'unfit' | 'unhealed' | 'interrupted'
/**
 * Frames the events of one scenario. A history without them is one scenario. `begin` names what it promised and its own
 * bounds.
 */
export type ScenarioEvent = WithMessages & {
  t: number
  type: 'scenario'
  scenario: string
  phase: 'begin' | 'end'
  title?: string
  promises?: string[]
  /** the checks among `promises` that a user defined; their code is not part of the history */
  customChecks?: { name: string; title?: string; statement: string }[]
  covers?: string[]
  bounds?: LimitValues
  boundSources?: Record<string, string>
  /** what is bad news in the product's logs, and which errors are expected there */
  logs?: LogLists
  /** what the cluster may show otherwise after the faults than before */
  mayDiffer?: MayDiffer[]
  /** what it promises elsewhere and nobody can see here, with what the target lacks for that */
  unseen?: { check: string; why: string }[]
  /** what could not be read of the healthy cluster, by the name of the reading, with why */
  unwatched?: Record<string, string>
  /** the next fault may come before the cluster has recovered from the last one */
  faultsMayOverlap?: boolean
  /** what the scenario would have used for more evidence and the target lacks, one sentence each */
  lessEvidence?: string[]
  /** how long it took until the cluster looked steady */
  steadyMs?: number
  /** Why the body ended early; absent when it ran to its end. */
  error?: string
}
/**
 * Something that a cluster may show otherwise after the faults than before: roles move, counters count, time passes. The
 * history carries what was excused, so that it can be judged alone.
 */
export type MayDiffer = {
  /** a pattern for the fact with its reading: `^ha-status: Role of ` */
  fact: string
  /** a pattern for what of its value may differ, where the rest may not: the time of day, but not its zone */
  part?: string
  /** it may be another than before, and still has to be the same on all nodes */
  alike?: true
  why: string
}
export type Outcome = 'pass' | 'fail' | 'unknown'
export type Evidence = { title: string; /** relative to the run's folder */ path: string; contentType: string }
/**
 * What the scenario is doing (`begin`), and how it ended (`end`). A step that asserts names the check it speaks for and
 * carries expected, observed and outcome. `rows` are the acceptance rows that this very assertion proves.
 */
export type StepEvent = WithMessages & {
  t: number
  type: 'step'
  step: string
  phase: 'begin' | 'end'
  title: string
  /** steady, fault, observe, heal, settle or judge */
  stage?: string
  check?: string
  rows?: string[]
  expected?: string
  observed?: string
  outcome?: Outcome
  /**
   * the limit of time in which it had to become true, or for which it had to stay so, as the scenario wrote it: '35s'
   */
  within?: string
  for?: string
  /** the last look saw nothing at all: a page that did not come, an answer that nobody understands */
  unseen?: boolean
  /** of a wait in vain, what it saw last */
  seenLast?: string
  /** why nothing was asserted: what it rests on could not be read of the healthy cluster either */
  unwatched?: string
  /** what the step does to the cluster, for checks that must tell it from what the cluster does by itself */
  action?: { name: string; on: string }
  evidence?: Evidence[]
}
/**
 * What a fault does to its node, as others have to reckon with it. Checks excuse and expect by this word, never by the
 * fault's name:
 *
 * - `off`: it has no power
 * - `frozen`: nothing on it runs, and it later goes on as if no time had passed
 * - `cut-off`: it runs, and clients or other nodes do not hear it
 * - `cut-apart`: it runs, clients reach it, and the other nodes do not hear it
 * - `blips`: it is cut off again and again, each time for a moment
 * - `stopped`: its part of the cluster was stopped in good order; the machine runs
 * - `upgraded`: it gets another version, for which its part of the cluster, or the machine, may stop and start again
 * - `restarted`: it runs with a part that is broken, until it is switched off and on to mend that
 * - `hurt`: it runs and is heard, and a part of it is broken
 * - `unharmed`: nothing on it is broken; something around it is
 */
export type Effect = (typeof effects)[number]
export const effects = [
  'off',
  'frozen',
  'cut-off',
  'cut-apart',
  'blips',
  'stopped',
  'upgraded',
  'restarted',
  'hurt',
  'unharmed',
] as const

export type FaultPhase = 'requested' | 'proven' | 'healed' | 'proven-healed'
export type FaultEvent = WithMessages & {
  t: number
  type: 'fault'
  id: string
  fault: string
  node: string
  phase: FaultPhase
  detail?: string
  /** with `requested`: the fault is undone that many ms later, whatever happens */
  limitMs?: number
  /** with `requested`: what it does to its node; older histories have the fault's name alone */
  effect?: Effect
  /** with `requested`, of a network fault: which traffic it drops */
  drops?: Dropped
  /** with `requested`, of a fault that a user defined: what it does */
  description?: string
}
/** The traffic that a network fault drops at its node. An absent list means all. */
export type Dropped = { direction: 'in' | 'out' | 'both'; peers?: string[]; ports?: string[] }
/**
 * One reading of a probe: a value or an error, never both. `t` is when the reading began; `slipMs` how late that was.
 */
export type SampleEvent = {
  t: number
  type: 'sample'
  probe: string
  node?: string
  /** where the probe stood: `harness` or `client` */
  from?: string
  value?: unknown
  error?: string
  tookMs?: number
  slipMs?: number
}
/**
 * Two events for each operation. `fail` only if it provably never took effect; a time-out, reset or 5xx after sending
 * is `info`.
 */
export type OpEvent = {
  t: number
  type: 'op'
  id: number
  client: string
  f: string
  value?: unknown
  phase: 'invoke' | 'ok' | 'fail' | 'info'
  node?: string
  error?: string
  /** of a write, at `invoke`: the text that is stored under the name */
  content?: string
  /** of a read, at `ok`: each record's name and text, in the order in which they were listed */
  contents?: [name: string, content: string][]
}
export type VerdictEvent = WithMessages & {
  t: number
  type: 'verdict'
  scenario?: string
  check: string
  verdict: Outcome
  why: string
  /** the same in one line, where that is shorter */
  short?: string
  /** why nothing was decided, and what the check itself has seen */
  undecided?: 'ended early' | 'late host'
  told?: string
  /** the names of the tolerances that the check applied */
  tolerances?: string[]
  at: number[]
}

/** The run waits for the people who follow it, and everything that watches goes on. */
export type PauseEvent = WithMessages & {
  t: number
  type: 'pause'
  pause: string
  phase: 'begin' | 'end'
  /** before a fault, or after assertions that held */
  at?: 'fault' | 'proof'
  /** the fault that comes next, or what has just been shown */
  title?: string
  /** the fault that is undone next */
  undoes?: string
  /** what the documents promise for what comes next, each with its source */
  promised?: string[]
  /** with `begin`: it ends by itself that many ms later, so that no fault outlasts its limit */
  limitMs?: number
  /** with `end`: who or what went on */
  by?: GoneOn
}
export type GoneOn = 'terminal' | 'board' | 'limit' | 'end of the run'
/** What somebody who followed the run wants on record. */
export type RemarkEvent = {
  t: number
  type: 'remark'
  who: string
  text: string
  /** of a reservation: what has to be mended before the cluster is accepted, before it goes live, or some day */
  severity?: Severity
}
export type Severity = (typeof severities)[number]
export const severities = ['blocking', 'before go-live', 'minor'] as const

export type HistoryEvent =
  | RunEvent
  | ScenarioEvent
  | StepEvent
  | FaultEvent
  | SampleEvent
  | OpEvent
  | VerdictEvent
  | PauseEvent
  | RemarkEvent
  | EndEvent
type WithoutTime<E> = E extends HistoryEvent ? Omit<E, 't'> & { t?: number } : never
export type NewEvent = WithoutTime<HistoryEvent>

/** Events in the order of their `t`. */
export type History = readonly HistoryEvent[]

/**
 * Appends events to a history file. Any number of processes may write to the same file: each write is one O_APPEND of
 * whole lines, which Linux keeps together.
 */
export class HistoryWriter {
  readonly #path: string
  readonly clock: RunClock

  constructor(path: string, clock: RunClock) {
    this.#path = path
    this.clock = clock
  }

  /** Writes at once; an event without a `t` gets the present one. Returns the events' times. */
  append(...events: NewEvent[]): number[] {
    const t = now(this.clock)
    const timed = events.map(event => ({ ...event, t: event.t ?? t, ...messagesOf(event) }))
    if (timed.length > 0) appendFileSync(this.#path, timed.map(historyLine).join(''))
    return timed.map(event => event.t)
  }
}

function messagesOf(event: NewEvent): WithMessages {
  const messages = [...new Set(sentencesOf(event))].flatMap(text => (text && messageBehind(text)) || [])
  return messages.length > 0 ? { messages } : {}
}

function sentencesOf(event: NewEvent): (string | undefined)[] {
  switch (event.type) {
    case 'scenario':
      return [
        event.error,
        ...(event.unseen ?? []).map(({ why }) => why),
        ...Object.values(event.unwatched ?? {}),
        ...(event.lessEvidence ?? []),
      ]
    case 'step':
      return [event.title, event.expected, event.observed, event.seenLast, event.unwatched]
    case 'fault':
      return [event.detail]
    case 'verdict':
      return [event.why, event.short, event.told]
    case 'pause':
      return [event.title, ...(event.promised ?? [])]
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

/** A history file that cannot be read as one: says where and why. */
export class HistoryError extends Error {
  override name = 'HistoryError'
}

const types = new Set(['run', 'scenario', 'step', 'fault', 'sample', 'op', 'verdict', 'pause', 'remark', 'end'])

/** Its size in bytes as it is now. Lines are written whole, so it is the end of one. */
export function endOfHistory(path: string): number {
  return statSync(path).size
}

/**
 * Reads a history, gzipped or not; or of a long one, what was written `after` that many bytes, and the run's own event with which it
 * begins. Lines of types that this version does not know are kept out and ignored; a line that is no JSON object with
 * a finite `t` and a `type` is an error, except a torn last line without its newline (the writer was killed).
 */
export function readHistory(path: string, { after = 0 } = {}): HistoryEvent[] {
  const bytes = bytesOf(path)
  const head = after === 0 ? 0 : bytes.indexOf('\n') + 1
  return parseHistory(bytes.toString('utf8', 0, head) + bytes.toString('utf8', after), path)
}

/** Whether the file ends in the middle of a line, which `readHistory` leaves out. */
export function hasTornLastLine(path: string): boolean {
  const bytes = bytesOf(path)
  const last = bytes.toString('utf8', bytes.lastIndexOf('\n') + 1)
  return last.trim() !== '' && readLine(last).problem !== undefined
}

function bytesOf(path: string): Buffer {
  const saved = readFileSync(path)
  return isGzip(saved) ? gunzipSync(saved) : saved
}

/** By its first bytes, whatever it is called. */
function isGzip(bytes: Buffer): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b
}

export function parseHistory(text: string, path = 'history'): HistoryEvent[] {
  const lines = text.split('\n')
  const torn = lines.pop()
  const events: HistoryEvent[] = []
  if (torn) {
    const last = readLine(torn)
    if (last.event) events.push(last.event)
  }
  lines.forEach((text, index) => {
    if (text.trim() === '') return
    const read = readLine(text)
    if (read.problem) throw new HistoryError(`${path}: line ${index + 1}: ${read.problem}`)
    if (read.event) events.push(read.event)
  })
  return events.sort((a, b) => a.t - b.t)
}

function readLine(text: string): { event?: HistoryEvent; problem?: string } {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (cause) {
    return { problem: `not JSON: ${(cause as Error).message}` }
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return { problem: 'not a JSON object' }
  const { t, type } = value as { t?: unknown; type?: unknown }
  if (typeof t !== 'number' || !Number.isFinite(t)) return { problem: `"t" is not a number` }
  if (typeof type !== 'string') return { problem: `"type" is not a string` }
  return types.has(type) ? { event: value as HistoryEvent } : {}
}
