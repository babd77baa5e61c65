// The result of each write of a workload, and what was found when the records were read back.
import type { ScenarioView } from '../../check.ts'
import type { OpEvent } from '../../history/history.ts'
import { directWrite } from '../../history/vocabulary.ts'
import type { Writes } from '../../presentation.ts'
import { evidenceOf, memoized } from './evidence.ts'
import { finding, type Finding } from './findings.ts'
import { atTime } from './format.ts'

export interface Operation {
  f: string
  client: string
  invoked: number
  /** when it was answered; Infinity if it never was */
  completed: number
  outcome: 'ok' | 'fail' | 'info'
  /** the node that answered, or the reader of a read-back */
  node: string | undefined
  value: unknown
  /** why it was not acknowledged, in the client's words */
  error?: string
  /** Haywire's own relay may be why it failed or was late */
  relayFailed?: true
  /** the time since the previous write, if writes were spaced out because none was answered */
  heldBackMs?: number
  /** of a write: the text that it stores */
  content?: string
  /** of a read: each record's name and text, in the order in which they were listed */
  contents?: [name: string, content: string][]
}

/** A record that a client tried to create. */
export interface LedgerEntry {
  name: string
  acknowledged: Operation[]
  /** every attempt to create it was refused */
  refused: boolean
  /** the text that it was given; absent if records are only names */
  content?: string
}

export interface Ledger {
  made: Map<string, LedgerEntry>
  lastAcknowledged: number
  reads: (Operation & { names: string[] })[]
  /** read-backs that failed */
  unread: Operation[]
  odd: Finding[]
}

/** The operations, each from its invocation to its answer. Those on registers are in `registersOf`. */
export const operationsOf = memoized((view): Operation[] => paired(evidenceOf(view).ops))

/** The writes on kept connections. */
export const keptWritesOf = memoized((view): Operation[] => paired(evidenceOf(view).keptOps))

const allOperationsOf = memoized((view): Operation[] => {
  const kept = keptWritesOf(view)
  return kept.length === 0 ? operationsOf(view) : [...operationsOf(view), ...kept].sort((a, b) => a.invoked - b.invoked)
})

/** The writes that were sent to the node that each names. Those that Haywire's own relay spoiled are left out. */
export const directWritesOf = memoized((view): Operation[] =>
  attemptsAmong(paired(evidenceOf(view).directOps), directWrite),
)

function paired(events: OpEvent[]): Operation[] {
  const open = new Map<string, { operation: Operation }>()
  const operations: Operation[] = []
  const byId = new Map<number, OpEvent[]>()
  for (const event of events) {
    if (event.key !== undefined) continue
    const key = `${event.client} ${event.id}`
    // A line that is in the file twice, time included, is one event. A second answer has another time or id.
    const earlier = byId.get(event.id) ?? []
    if (earlier.some(({ t, client, phase }) => t === event.t && client === event.client && phase === event.phase))
      continue
    earlier.push(event)
    byId.set(event.id, earlier)
    if (event.phase === 'invoke') {
      const operation: Operation = {
        f: event.f,
        client: event.client,
        invoked: event.t,
        completed: Infinity,
        outcome: 'info',
        node: event.node,
        value: event.value,
        ...(typeof event.content === 'string' && { content: event.content }),
        ...(typeof event.heldBackMs === 'number' && { heldBackMs: event.heldBackMs }),
      }
      operations.push(operation)
      open.set(key, { operation })
      continue
    }
    const operation = open.get(key)?.operation ?? {
      f: event.f,
      client: event.client,
      invoked: event.t,
      completed: event.t,
      outcome: event.phase,
      node: event.node,
      value: event.value,
    }
    if (!open.delete(key)) operations.push(operation)
    complete(operation, event)
  }
  return operations
}

/** The attempts to create a record that show whether the cluster was available. */
export function attemptsOf(view: ScenarioView, { create }: Pick<Writes, 'create'>): Operation[] {
  return attemptsAmong(operationsOf(view), create)
}

/** Also those on kept connections, for a check of what the cluster may acknowledge. */
export function allAttemptsOf(view: ScenarioView, { create }: Pick<Writes, 'create'>): Operation[] {
  return attemptsAmong(allOperationsOf(view), create)
}

/** It leaves out those that failed in Haywire's own relay. */
function attemptsAmong(operations: Operation[], create: string): Operation[] {
  return operations.filter(({ f, outcome, relayFailed }) => f === create && (outcome === 'ok' || !relayFailed))
}

export function ledgerOf(view: ScenarioView, { create: operation, read: readBack, thing }: Writes): Ledger {
  const operations = allOperationsOf(view)
  const invalid: Finding[] = []
  const made = new Map<string, LedgerEntry>()
  // A deposed primary is expected to refuse the writes that are sent to it, but what it acknowledges counts.
  const direct = directWritesOf(view).filter(({ outcome }) => outcome === 'ok')
  const attempts = [...operations.filter(({ f }) => f === operation), ...direct].sort((a, b) => a.invoked - b.invoked)
  for (const create of attempts) {
    const name = nameOf(create.value)
    if (name === undefined) {
      invalid.push(finding(`the ${operation} ${atTime(create.invoked)} names no ${thing}`, create.invoked))
      continue
    }
    const one = made.get(name) ?? { name, acknowledged: [], refused: true }
    if (create.outcome === 'ok') one.acknowledged.push(create)
    if (create.outcome !== 'fail') one.refused = false
    if (create.content !== undefined) one.content = create.content
    made.set(name, one)
  }
  const reads: Ledger['reads'] = []
  const unread: Operation[] = []
  for (const read of operations) {
    if (read.f !== readBack) continue
    if (read.outcome !== 'ok') unread.push(read)
    else if (Array.isArray(read.value) && read.value.every(name => nameOf(name) !== undefined))
      reads.push({ ...read, names: read.value.map(name => nameOf(name) as string) })
    else
      invalid.push(
        finding(
          `the read-back through ${read.node ?? 'an unnamed reader'} ${atTime(read.completed)} is not a list of names`,
          read.completed,
        ),
      )
  }
  const lastAcknowledged = attempts.reduce(
    (last, { outcome, completed }) => (outcome === 'ok' ? Math.max(last, completed) : last),
    -Infinity,
  )
  return { made, lastAcknowledged, reads, unread, odd: invalid }
}

/** The periods in which clients kept trying to write, ignoring pauses that their pace or a backoff explains. */
export function loadOf(creates: Operation[], until: number): { from: number; to: number }[] {
  const periods: { from: number; to: number }[] = []
  const longestMs = Math.max(pauseMs, 3 * paceOf(creates))
  const ordered = creates.filter(one => !one.relayFailed).sort((a, b) => a.invoked - b.invoked)
  for (const { invoked, completed, heldBackMs = 0 } of ordered) {
    const last = periods.at(-1)
    const to = Math.min(completed, until)
    if (last && invoked - heldBackMs - last.to <= longestMs) last.to = Math.max(last.to, to)
    else periods.push({ from: invoked, to: Math.max(invoked, to) })
  }
  return periods
}

/** The median time between the starts of two writes, in ms, but no more than `pauseMs`. */
export function paceOf(creates: Operation[]): number {
  const gaps = creates.slice(1).map(({ invoked }, index) => invoked - (creates[index] as Operation).invoked)
  return Math.min(pauseMs, gaps.sort((a, b) => a - b)[gaps.length >> 1] ?? 0)
}

/** A client at any useful rate sends its next write within this time. */
export const pauseMs = 1000

function complete(operation: Operation, event: OpEvent): void {
  operation.completed = event.t
  operation.outcome = event.phase === 'invoke' ? 'info' : event.phase
  if (event.relayFailed) operation.relayFailed = true
  if (event.node !== undefined) operation.node = event.node
  if (event.error !== undefined) operation.error = event.error
  if (event.value !== undefined && event.value !== null) operation.value = event.value
  if (Array.isArray(event.contents) && event.contents.every(isPairOfTexts)) operation.contents = event.contents
}

function isPairOfTexts(entry: unknown): boolean {
  return Array.isArray(entry) && entry.length === 2 && entry.every(text => typeof text === 'string')
}

/** Names are strings; a literal history may number them. */
function nameOf(value: unknown): string | undefined {
  if (typeof value === 'number') return String(value)
  return typeof value === 'string' && value !== '' ? value : undefined
}
