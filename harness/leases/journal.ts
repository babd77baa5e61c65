// The journal records each change to the cluster before it is made. It is an append-only file of JSON lines, from which
// any process can heal.
import { closeSync, existsSync, fstatSync, fsyncSync, openSync, readFileSync, readSync, writeSync } from 'node:fs'
import type { Fault } from '../fault.ts'
import type { ProcessIdentity } from '../host/process-identity.ts'

/**
 * The phases of a lease. In `requested` and `cancelled`, nothing was changed. From `injecting` until `proven-healed`,
 * the fault needs healing. A change that is left to the user also ends as `cancelled`.
 */
export type LeasePhase =
  | 'requested'
  | 'cancelled'
  | 'injecting'
  | 'armed'
  | 'injected'
  | 'proven'
  | 'healing'
  | 'healed'
  | 'proven-healed'

export type ConfigurationPhase = 'noted' | 'changed' | 'as-before' | 'gone'

/** `on`: the node has power. `fenced`: it went off during a fault, and must be powered on. `left`: it must not be. */
export type PowerPhase = 'on' | 'fenced' | 'left'

/** `ready`: this boot needs no `afterBoot` any more. `owed`: the node needs it. `left`: its boots are not watched. */
export type BootPhase = 'ready' | 'owed' | 'left'

/** The writer of an entry: the run itself, its guardian, or `haywire heal`. */
export type Healer = 'harness' | 'guardian' | 'heal'

export type NewJournalEntry =
  | {
      type: 'lease'
      id: string
      phase: 'requested'
      by: Healer
      owner: ProcessIdentity
      fault: Fault
      deadlineNs: string
      deadlineUtc: string
    }
  | {
      type: 'lease'
      id: string
      phase: 'injecting'
      by: Healer
      parameters: unknown
      running?: JournalLease['running']
    }
  | { type: 'lease'; id: string; phase: Exclude<LeasePhase, 'requested' | 'injecting'>; by: Healer; detail?: string }
  /** a process, with its files, that must not outlive the run; `node` is absent for the test host */
  | {
      type: 'process'
      id: string
      phase: 'started'
      node?: string
      pid: number
      startTime: string
      what: string
      files?: string
    }
  | { type: 'process'; id: string; phase: 'ended'; detail?: string }
  /** the workload's test data, by name prefix; `left` means that the cluster that held it no longer exists */
  | { type: 'accounts'; phase: 'begun' | 'removed' | 'left'; by: Healer; prefix: string }
  /**
   * the product's configuration: `noted` (saved to `path` before the first fault), `changed` (`text` says how, and how
   * to undo it), `as-before`, or `gone` together with its cluster
   */
  | { type: 'configuration'; phase: ConfigurationPhase; by: Healer; path: string; text?: string }
  | { type: 'power'; node: string; phase: PowerPhase; by: Healer }
  | { type: 'boot'; node: string; phase: BootPhase; by: Healer; boot?: string }
  /** the nodes whose return from a fault is yet to be seen, and how long after the last undo that may take */
  | { type: 'away'; by: Healer; nodes: string[]; withinMs?: number }
  /** what runs on each node before a scenario; without `running`, those that a boot has lost were dealt with */
  | { type: 'services'; by: Healer; running?: Record<string, RunningServices> }
  /** a secret that the run has learnt, such as a login token, and that is redacted from its folder */
  | { type: 'secret'; by: Healer; value: string }
  /** any other action, as a message for the user */
  | { type: 'note'; by: Healer; text: string }

export type JournalEntry = NewJournalEntry & { utc: string }

/** A lease's current state, according to the journal. */
export interface JournalLease {
  id: string
  fault: Fault
  phase: LeasePhase
  /** the process that requested it */
  owner: ProcessIdentity
  /** when it must be undone at the latest, on CLOCK_MONOTONIC */
  deadlineNs: bigint
  /** the last healer that started to heal it */
  healer?: Healer
  wasProven?: true
  /** before a fault that stops services: what ran on its node and on that node's peers */
  running?: Record<string, RunningServices> | undefined
}

export interface RunningServices {
  boot: string
  /** when the newest service started, in µs on the node's monotonic clock */
  lastStart: number
  units: string[]
  /** the units that a cluster manager has started */
  resources: string[]
}

export interface JournalProcess extends ProcessIdentity {
  id: string
  node?: string
  what: string
  /** a folder to delete after it has exited */
  files?: string
  ended: boolean
}

export interface JournalBoot {
  node: string
  /** the last boot in which it was ready */
  boot: string | undefined
  isOwed: boolean
  /** the latest deadline of the run's faults, in ms since 1970 */
  faultsEndMs: number
}

export interface JournalState {
  leases: JournalLease[]
  processes: JournalProcess[]
  /** the name prefixes of test data that must be deleted */
  made: string[]
  /** the nodes that went off during a fault and are still off, and those that had power when they were last seen */
  fenced: string[]
  powered: string[]
  /** the nodes that need `afterBoot` if they boot; absent if there are none */
  boots?: JournalBoot[]
  /** the latest entry of that type, if any */
  away?: { nodes: string[]; withinMs?: number }
  /** what ran on each node before a scenario that is not cleaned up yet */
  services?: Record<string, RunningServices>
  /** when a fault or a node's power last changed, in ms since 1970 */
  disturbedMs?: number
  /** the latest configuration entry, if any */
  configuration?: { phase: ConfigurationPhase; by: Healer; path: string; text?: string }
  /** absent if the run has learnt none */
  secrets?: string[]
  /** malformed lines, left by a writer that was killed or by a full disk */
  unreadable: string[]
}

/** The kind of lease that a step with an `undo` has. */
export const stepChange = 'step-change'

/** What the heal of such a lease, or of a user's fault, returns if its proof has kept the undo from running. */
export const undoNotNeeded = 'not needed'

export class Journal {
  readonly path: string

  constructor(path: string) {
    this.path = path
  }

  /** Writes synchronously. With `durable` it also calls fsync, so that the entry survives a power loss. */
  append(entry: NewJournalEntry, { durable = false } = {}): void {
    const file = openSync(this.path, 'a+')
    try {
      const line = `${JSON.stringify({ utc: new Date().toISOString(), ...entry })}\n`
      writeSync(file, endsInNewline(file) ? line : `\n${line}`)
      if (durable) fsyncSync(file)
    } finally {
      closeSync(file)
    }
  }

  /** Records a process of the run. Call the returned function when it has exited. */
  startedProcess(process: Omit<JournalProcess, 'ended'>): () => void {
    const { id, node, pid, startTime, what, files } = process
    this.append(
      {
        type: 'process',
        id,
        phase: 'started',
        ...(node === undefined ? {} : { node }),
        pid,
        startTime,
        what,
        ...(files === undefined ? {} : { files }),
      },
      { durable: true },
    )
    return () => this.append({ type: 'process', id, phase: 'ended' })
  }

  read(): JournalState {
    return parseJournal(existsSync(this.path) ? readFileSync(this.path, 'utf8') : '')
  }
}

/** The leases that still need healing, newest first. */
export function openLeases({ leases }: JournalState): JournalLease[] {
  return leases.filter(({ phase }) => !['requested', 'cancelled', 'proven-healed'].includes(phase)).reverse()
}

/** The same without changes to data, which harm no node. */
export function openFaults(state: JournalState): JournalLease[] {
  return openLeases(state).filter(({ fault }) => !fault.isChange)
}

/** The nodes on which `afterBoot` is still to run. */
export function owedAfterBoot({ boots = [] }: JournalState): string[] {
  return boots.filter(({ isOwed }) => isOwed).map(({ node }) => node)
}

/** The nodes that have not been seen healthy, although no fault is left to explain that. */
export function notReturned(state: JournalState): string[] {
  return openFaults(state).length === 0 ? (state.away?.nodes ?? []) : []
}

/** Everything that still needs cleaning up, one line each. */
export function leftOpen(state: JournalState): string[] {
  return [
    ...openLeases(state).map(({ fault }) => fault.title),
    ...state.fenced.map(node => `${node} is fenced`),
    ...owedAfterBoot(state).map(node => `${node} needs \`afterBoot\``),
    ...notReturned(state).map(node => `the return of ${node}`),
    ...state.processes.filter(({ ended }) => !ended).map(({ what }) => what),
    ...state.made.map(prefix => `test records named ${prefix}…`),
  ]
}

/**
 * Ignores write errors, so that a full disk cannot prevent healing. A heal that is not recorded is repeated later,
 * which is harmless.
 */
export function noted(write: () => unknown): void {
  try {
    write()
  } catch {
    // The checks report what is missing from the history.
  }
}

export function parseJournal(text: string): JournalState {
  const leases = new Map<string, JournalLease>()
  const processes = new Map<string, JournalProcess>()
  const made = new Set<string>()
  const power = new Map<string, PowerPhase>()
  const boots = new Map<string, Pick<JournalBoot, 'boot' | 'isOwed'>>()
  let faultsEndMs = 0
  let disturbedMs = 0
  const unreadable: string[] = []
  const secrets: string[] = []
  let away: JournalState['away']
  let services: JournalState['services']
  let configuration: JournalState['configuration']
  for (const line of text.split('\n').filter(line => line.trim() !== '')) {
    const entry = readEntry(line)
    if (!entry) unreadable.push(line)
    else if (entry.type === 'lease') takeLease(entry)
    else if (entry.type === 'process') takeProcess(entry)
    else if (entry.type === 'accounts') made[entry.phase === 'begun' ? 'add' : 'delete'](entry.prefix)
    else if (entry.type === 'configuration') configuration = entry
    else if (entry.type === 'power') takePower(entry)
    else if (entry.type === 'boot') takeBoot(entry)
    else if (entry.type === 'away') away = entry
    else if (entry.type === 'services') services = entry.running
    else if (entry.type === 'secret') secrets.push(entry.value)
  }
  const nodesThatAre = (wanted: PowerPhase): string[] => [...power.keys()].filter(node => power.get(node) === wanted)
  return {
    leases: [...leases.values()],
    processes: [...processes.values()],
    made: [...made],
    fenced: nodesThatAre('fenced'),
    powered: nodesThatAre('on'),
    ...(boots.size > 0 && { boots: Array.from(boots, ([node, boot]) => ({ node, ...boot, faultsEndMs })) }),
    ...(away && { away }),
    ...(services && { services }),
    ...(disturbedMs > 0 && { disturbedMs }),
    ...(configuration ? { configuration } : {}),
    ...(secrets.length > 0 && { secrets }),
    unreadable,
  }

  function takePower({ node, phase, utc }: JournalEntry & { type: 'power' }): void {
    if (power.get(node) === 'fenced') disturbedMs = Date.parse(utc)
    power.set(node, phase)
    // A node that was switched off outside a fault is left to whoever did that.
    if (phase !== 'on' && boots.has(node)) takeBoot({ node, phase: phase === 'fenced' ? 'owed' : 'left' })
  }

  function takeBoot({ node, phase, boot }: { node: string; phase: BootPhase; boot?: string }): void {
    if (phase === 'left') boots.delete(node)
    else boots.set(node, { boot: boot ?? boots.get(node)?.boot, isOwed: phase === 'owed' })
  }

  function takeLease(entry: JournalEntry & { type: 'lease' }): void {
    if (entry.phase === 'requested') {
      if (!entry.fault.isChange) faultsEndMs = Math.max(faultsEndMs, Date.parse(entry.deadlineUtc))
      leases.set(entry.id, {
        id: entry.id,
        fault: entry.fault,
        phase: 'requested',
        owner: entry.owner,
        deadlineNs: BigInt(entry.deadlineNs),
      })
      return
    }
    const lease = leases.get(entry.id)
    if (!lease) return
    lease.phase = entry.phase
    disturbedMs = Date.parse(entry.utc)
    if (entry.phase === 'injecting') lease.fault = { ...lease.fault, parameters: entry.parameters }
    if (entry.phase === 'injecting' && entry.running) lease.running = entry.running
    if (entry.phase === 'proven') lease.wasProven = true
    if (entry.phase === 'healing') lease.healer = entry.by
  }

  function takeProcess(entry: JournalEntry & { type: 'process' }): void {
    if (entry.phase === 'started') {
      const { id, node, pid, startTime, what, files } = entry
      processes.set(id, {
        id,
        ...(node === undefined ? {} : { node }),
        pid,
        startTime,
        what,
        ...(files === undefined ? {} : { files }),
        ended: false,
      })
      return
    }
    const process = processes.get(entry.id)
    if (process) process.ended = true
  }
}

function readEntry(line: string): JournalEntry | undefined {
  try {
    const entry = JSON.parse(line) as Partial<JournalEntry> | null
    return entry !== null && typeof entry === 'object' && typeof entry.type === 'string'
      ? (entry as JournalEntry)
      : undefined
  } catch {
    return undefined
  }
}

/** A killed writer may have left half a line, which the next entry must not continue. */
function endsInNewline(file: number): boolean {
  const { size } = fstatSync(file)
  if (size === 0) return true
  const last = Buffer.alloc(1)
  readSync(file, last, 0, 1, size - 1)
  return last[0] === 10
}
