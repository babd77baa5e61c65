// The append-only, typed event log of a run: the single source of truth for every check and every report.
import { appendFileSync, statSync } from 'node:fs'
import type { NotedEndpoint } from '../endpoints/endpoint.ts'
import { now, type RunClock } from '../time/clock.ts'
import type { LogLists } from '../logs.ts'
import { messageBehind, type Message } from '../message.ts'
import { lastLineOf, linesOf } from './lines.ts'
import { registerLineReader } from './register-lines.ts'

/** The limits that a run is judged by, fixed before it starts. Keys end in their unit: `outageMs`, `loadPerSecond`. */
export type LimitValues = Record<string, number>

/** The ids and values of the event's English sentences, for translation. Older histories have none. */
type WithMessages = { messages?: Message[] }

/** The first event of a history. In every event, `t` is the time in ms since the run began. */
export type RunEvent = {
  t: number
  type: 'run'
  run: string
  target: {
    name: string
    system: string
    twin: boolean
    /** whether the target file says that the product is only simulated */
    simulator?: boolean
    /** the pattern of the firewall rules that the snapshots of the nodes leave out */
    ignoreFirewallRules?: string
    /** by the id of a check, why the target file says that it does not apply */
    notApplicable?: Record<string, string>
    vip?: string
    /** the endpoints, if the target file defines them */
    doors?: NotedEndpoint[]
    /** whether a client machine also probes the VIP */ client?: boolean
    /** capabilities that some checks need and this target lacks */
    lacks?: string[]
    /** the guarantee `always-fences`: stepping down is not enough for a primary that no majority can reach */
    alwaysFences?: boolean
    /** the driver that switches the nodes' power; `engine` means that they are containers */
    power?: string
    /** the directories whose unsynced writes a container loses with its power */
    dataDirectories?: string[]
    nodes: { name: string; addresses: Record<string, string>; role?: 'witness'; site?: string }[]
    /** the services that each have their own primary, with the names of their endpoints */
    services?: { name: string; endpoints: string[] }[]
    /** every node except the witnesses serves at the same time */
    activeActive?: true
    /** which nodes must be back before a cluster that has lost quorum serves again; default: `majority` */
    quorumReturnsWith?: 'majority' | 'all-members'
  }
  bounds: LimitValues
  /** The source of each limit, by the limit's name. */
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
/** The run is over and all healing has finished. Only remarks may follow. */
export type EndEvent = WithMessages & {
  t: number
  type: 'end'
  /** how many events the history had before this one, not counting remarks */
  events: number
  scenarios: {
    id: string
    ending: Ending
    why: string
    /** how the test host was overloaded, if that is the only reason for the ending */
    spoiled?: string
  }[]
}
/** How a run or a scenario ended. `unfit`: a precondition failed. */
export type Ending = 'pass' | 'fail' | 'inconclusive' | 'skipped' | 'unfit' | 'unhealed' | 'interrupted'
/**
 * Marks the beginning or end of a scenario; `begin` lists its checks (`promises`) and limits (`bounds`). A history
 * without these events counts as one scenario.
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
  /** which lines in the product's logs are fatal, and which errors are expected */
  logs?: LogLists
  /** the state that may differ before and after the faults */
  mayDiffer?: MayDiffer[]
  /** checks that are left out because the target lacks a capability, each with the reason */
  unseen?: { check: string; why: string }[]
  /** readings that failed even on the healthy cluster, each with the reason */
  unwatched?: Record<string, string>
  /** the next fault may come before the cluster has recovered from the last one */
  faultsMayOverlap?: boolean
  /** the evidence that is missing because the target lacks an optional capability, one sentence each */
  lessEvidence?: string[]
  /** how long it took to reach the steady state */
  steadyMs?: number
  /** with `end`: the versions that the product has reported so far in this run */
  productVersions?: string[]
  /** Why the body ended early; absent when it ran to its end. */
  error?: string
}
/**
 * State that may differ before and after the faults, such as roles, counters and times. It is stored in the history, so
 * that the history can be judged without other input.
 */
export type MayDiffer = {
  /** a regular expression for the reading and fact: `^ha-status: Role of ` */
  fact: string
  /** a regular expression for the only part of the value that may differ, such as the time but not its zone */
  part?: string
  /** the value may change, but must still be equal on all nodes */
  alike?: true
  why: string
}
/** The result of an assertion or a check. `unknown` never counts as a pass. */
export type Outcome = 'pass' | 'fail' | 'unknown'
export type Evidence = { title: string; /** relative to the run's folder */ path: string; contentType: string }
/**
 * The beginning or end of a step. An assertion also has `check`, `expected`, `observed` and `outcome`, and `rows` lists
 * the requirements that it proves.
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
  /** the time within which the condition had to hold, or `for` which it had to stay true, such as '35s' */
  within?: string
  for?: string
  /** the last poll got no usable answer, for example because a page did not load */
  unseen?: boolean
  /** a watch was cut short, because the run had watched the same return in full */
  repeated?: true
  /** the last observation of a wait that timed out */
  seenLast?: string
  /** why the step was not checked: a reading that it needs failed even on the healthy cluster */
  unwatched?: string
  /** with `unwatched`: no target could have it checked in this scenario, so `--strict` accepts it */
  notApplicable?: true
  /** its title says what a pass does not show */
  isCaveat?: boolean
  /** what the step does to the cluster, so that checks do not mistake it for the cluster's own behavior */
  action?: { name: string; on: string }
  evidence?: Evidence[]
}
/**
 * What a fault does to its node. Checks base their expectations on this, never on the fault's name.
 *
 * - `off`: the node has no power, or its kernel has crashed
 * - `frozen`: the node is paused, and later resumes where it stopped
 * - `cut-off`: the node runs, but is partitioned from clients or other nodes
 * - `cut-apart`: clients can reach the node, but it is partitioned from its peers
 * - `blips`: the node's links flap
 * - `stopped`: the cluster software was stopped gracefully, and the machine still runs
 * - `upgraded`: the node gets another version, for which its software or the machine may restart
 * - `restarted`: a part of the node is broken, and the heal power-cycles it
 * - `hurt`: the node runs and is reachable, but a part of it is broken
 * - `redundancy-lost`: a part that has a spare is broken, such as one link of a bond, so the node should work as before
 * - `unharmed`: the node is intact, but something that it depends on is broken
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
  'redundancy-lost',
  'unharmed',
] as const

export type FaultPhase = 'requested' | 'proven' | 'healed' | 'proven-healed'
/** A fault has reached a new phase. All events of one fault have the same `id`. */
export type FaultEvent = WithMessages & {
  t: number
  type: 'fault'
  id: string
  fault: string
  node: string
  phase: FaultPhase
  detail?: string
  /** with `requested`: the fault's deadline, in ms from this event */
  limitMs?: number
  /** with `healed`: how long before this event the heal began; absent in older histories */
  tookMs?: number
  /** with `requested`: what it does to its node; absent in older histories */
  effect?: Effect
  /** with `requested`, for a network fault: which traffic it drops */
  drops?: Dropped
  /** with `requested`, for a user-defined fault: what it does */
  description?: string
}
/**
 * A node's power changed other than by one of Haywire's faults, as when the cluster fences it. That happened between
 * `after` and `t`.
 *
 * - `off`: its power driver reports it as off
 * - `on`: it has power again
 * - `reboot`: it is in another boot, and was never seen off
 * - `back`: it answers again; `after` is the time of the `on` or `reboot`
 * - `after-boot`: Haywire ran the target's `afterBoot` on it, from `after` to `t`
 */
export type PowerEvent = WithMessages & {
  t: number
  type: 'power'
  node: string
  action: 'off' | 'on' | 'reboot' | 'back' | 'after-boot'
  after: number
  detail: string
  /** with `on`: Haywire did it, at the heal */
  byHaywire?: boolean
  /** the ids of the faults that ended when the node was powered on or rebooted */
  endedFaults?: string[]
}
/** The traffic that a network fault drops at its node. An absent list means all. */
export type Dropped = { direction: 'in' | 'out' | 'both'; peers?: string[]; ports?: string[]; networks?: string[] }
/** One sample of a probe: a value or an error, never both. `t` is when it began, and `slipMs` how late that was. */
export type SampleEvent = {
  t: number
  type: 'sample'
  probe: string
  node?: string
  /** where the probe ran: `harness` or `client` */
  from?: string
  value?: unknown
  error?: string
  tookMs?: number
  slipMs?: number
}
/**
 * The start (`invoke`) or result of a client operation. The result is `fail` only if the operation provably had no
 * effect. A timeout, reset or 5xx after sending is `info`, which means indeterminate.
 */
export type OpEvent = {
  t: number
  type: 'op'
  id: number
  client: string
  f: string
  /** The register that it writes or reads. Such an operation has only its result event, and `t` is when it began. */
  key?: string
  /** with `key`: how long it took */
  tookMs?: number
  value?: unknown
  phase: 'invoke' | 'ok' | 'fail' | 'info'
  node?: string
  error?: string
  /** for a write, at `invoke`: the text to store under the name */
  content?: string
  /** for a read, at `ok`: each record's name and text, in the order returned */
  contents?: [name: string, content: string][]
  /** for a read of a replica, at `ok`: how long it was seen to lack records that clients could read */
  lagMs?: number
}
/** The verdict of one check on one scenario. */
export type VerdictEvent = WithMessages & {
  t: number
  type: 'verdict'
  scenario?: string
  check: string
  verdict: Outcome
  why: string
  /** a one-line version of `why`, if that is long */
  short?: string
  /** of a failure: the lines that the console shows below `short` */
  details?: string[]
  /** why the verdict is unknown; `told` then has the check's own reason */
  undecided?: 'ended early' | 'late host'
  told?: string
  /** the names of the tolerances that the check applied */
  tolerances?: string[]
  at: number[]
}

/** The run pauses for its presenter. Probes and the workload keep running. */
export type PauseEvent = WithMessages & {
  t: number
  type: 'pause'
  pause: string
  phase: 'begin' | 'end'
  /** before a fault, after assertions that passed, or for a task that the operator has to do */
  at?: 'fault' | 'proof' | 'task'
  /** the fault or task that comes next, or what has just been shown */
  title?: string
  /** the fault that is undone next */
  undoes?: string
  /** what the product's documents guarantee for the next step, each with its source */
  promised?: string[]
  /** with `begin`: the pause ends after this time, so that no fault passes its deadline */
  limitMs?: number
  /** with `end`: what ended the pause */
  by?: GoneOn
}
export type GoneOn = 'terminal' | 'board' | 'limit' | 'end of the run'
/** A remark that someone watching the run put on record. */
export type RemarkEvent = {
  t: number
  type: 'remark'
  who: string
  text: string
  /** for an open issue: whether it must be fixed before acceptance, before go-live, or eventually */
  severity?: Severity
}
export type Severity = (typeof severities)[number]
export const severities = ['blocking', 'before go-live', 'minor'] as const

/** One line of `history.jsonl`. Its `type` tells which kind of event it is. */
export type HistoryEvent =
  | RunEvent
  | ScenarioEvent
  | StepEvent
  | FaultEvent
  | PowerEvent
  | SampleEvent
  | OpEvent
  | VerdictEvent
  | PauseEvent
  | RemarkEvent
  | EndEvent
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

  constructor(path: string, clock: RunClock) {
    this.#path = path
    this.clock = clock
  }

  /** Writes synchronously, and returns the events' times. An event without `t` gets the current time. */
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
    case 'power':
      return [event.detail]
    case 'verdict':
      return [event.why, event.short, ...(event.details ?? []), event.told]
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
