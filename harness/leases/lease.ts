// Manages the life of each fault: it is journalled, injected, proven, and then healed however the scenario ends.
import { messageOf } from '../text/error-text.ts'
import { randomBytes } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import type { Access } from '../access.ts'
import { milliseconds, sayMs, type Duration } from '../time/duration.ts'
import {
  effectOf,
  extraTimeOf,
  nodesBrokenBy,
  recordedName,
  type Fault,
  type FaultContext,
  type FaultKind,
  type Proof,
} from '../fault.ts'
import { healLease, NotHealed } from './heal.ts'
import { putInForce } from './in-force.ts'
import type { FaultEvent, FaultPhase, HistoryWriter } from '../history/history.ts'
import { noted, type Journal } from './journal.ts'
import { defaultDeadlineMs, faultLimitMs, healingLimitMs, inspectionTimeoutMs, usualLength } from './limits.ts'
import type { Ownership } from './ownership.ts'
import type { BootWatch, WatchedFault } from './power-watch.ts'
import { recordServices } from './running-services.ts'
import { now } from '../time/clock.ts'
import { limited, aborted } from '../time/deadline.ts'
import { ownIdentity } from '../host/process-identity.ts'
import { isUnanswered } from '../running-actions.ts'
import { deviceOf, isPod } from '../target/target.ts'
import { whyNotOnPod } from '../target/pod-faults.ts'
import { requireNoRebootConflict } from './reboot-conflict.ts'

/**
 * If a fault outlasts its deadline, the guardian (the cleanup process) waits this long before it heals the fault. The
 * timer on the node waits `nodeGraceMs` longer still.
 */
export const guardianGraceMs = 5000
const nodeGraceMs = 10_000
/** How long a machine may still answer after a person has begun to switch it off. */
const usualProofLagMs = 30_000

/** The fault had no effect or ended too early, so the run is inconclusive. */
export class NotProven extends Error {
  override name = 'NotProven'
}

/**
 * The handle of an injected fault. The fault lasts until `heal()` is called or the `await using` block ends.
 *
 * ```ts
 * await using lease = await t.cluster.inject(powerOff(node))
 * await lease.hold('30s', t.signal)
 * ```
 */
export interface Lease extends AsyncDisposable {
  readonly id: string
  readonly fault: Fault
  /** what the product printed when the fault was injected (`said`) and healed (`saidAtHeal`) */
  readonly said: string
  readonly saidAtHeal: string
  /** true once the fault has ended by itself, as a reboot does */
  readonly isOver?: boolean
  /**
   * Waits until `length` has passed since the fault was proven. With `until: 'failover'` it also waits until clients
   * are served, and `length` counts from the failover. If the run has held this kind of fault in full before, and the
   * former primary is off or stopped, it ends 10 s after the failover.
   */
  hold(length: Duration, signal: AbortSignal, options?: { until?: 'failover' }): Promise<void>
  /** Undoes the fault and verifies that it is gone. Repeated calls heal it once; a call after a failure retries. */
  heal(): Promise<void>
}

export interface LeaseOptions {
  access: Access
  journal: Journal
  history: HistoryWriter
  kinds: Readonly<Record<string, FaultKind>>
  /** set if several test hosts share the cluster */
  ownership?: Ownership
  /** lets a presenter pause the scenario before each fault and each heal */
  pace?: LeasePace
  /** set if the cluster may fence its nodes */
  power?: BootWatch
}

export interface LeasePace {
  /** the default deadline of a fault, long enough to allow for pauses */
  readonly usualLength: Duration
  before(next: {
    does: 'fault' | 'heal'
    id?: string
    fault: Fault
    /** the time until the first active fault reaches its deadline */
    leftMs: number
    /** aborted when all faults are being healed, which ends the pause */
    signal?: AbortSignal
  }): Promise<void>
}

export interface InjectOptions {
  /** the fault's deadline, after which it is undone automatically; set it if the default is too short */
  for?: Duration
  /** never pause for a presenter before this fault, because its timing matters */
  atOnce?: boolean
  /** set by `injectAll`, whose faults share one deadline */
  joint?: boolean
}

/** Injects the faults of one scenario, and tracks them until they are healed. */
export class Leases {
  readonly #options: LeaseOptions
  /** in the order of injection */
  readonly #open = new Set<OpenLease>()
  readonly #injecting = new Set<Promise<unknown>>()
  /** every fault requested so far, including healed ones */
  readonly #all: Fault[] = []
  #over = new AbortController()
  #healing = 0
  #closed = false

  constructor(options: LeaseOptions) {
    this.#options = options
  }

  /** The number of faults that are or may be active. */
  get open(): number {
    return this.#open.size
  }

  /** The timeout for healing all open faults. */
  get healingLimitMs(): number {
    const { kinds, access } = this.#options
    return healingLimitMs(
      Array.from(this.#open, ({ fault }) => extraTimeOf(fault, kinds)),
      access.target,
    )
  }

  /** Refuses further faults, so that a scenario that runs past its timeout cannot break a healed cluster again. */
  close(): void {
    this.#closed = true
  }

  /** Injects the fault and proves that it took effect. If that fails, undoes it and rejects with `NotProven`. */
  async inject(fault: Fault, { for: length, atOnce = false, joint }: InjectOptions = {}): Promise<Lease> {
    if (!atOnce) await this.#pause({ does: 'fault', fault })
    if (isPod(this.#options.access.target, fault.node) && !this.#closed) await this.#makeWay(fault)
    if (this.#closed) throw new Error(`${fault.title}: not injected, because the scenario is over`)
    if (this.#healing > 0) throw new Error(`${fault.title}: not injected, because all faults are being healed`)
    // The dry run checked this too, but the real run may find the roles on other nodes.
    const open = Array.from(this.#open, lease => lease.fault)
    requireNoRebootConflict(fault, open, this.#options.kinds)
    const broken = nodesBrokenBy([...open, fault], this.#options.kinds, this.#options.access.target)
    if (this.#options.access.target.mayLose === 'one node' && broken.length > 1)
      throw new Error(
        `${fault.title}: not injected, because ${broken.join(' and ')} would be broken at once, ` +
          'and the target may lose only one node at a time (`blastRadius: full-outage` allows more)',
      )
    const { access, kinds, pace } = this.#options
    const lengthMs = length
      ? milliseconds(length)
      : defaultDeadlineMs(fault, kinds[fault.kind], access.target, { joint, paced: pace?.usualLength })
    const lease = new OpenLease(fault, lengthMs, this.#options, {
      closed: () => this.#open.delete(lease),
      // Heal the fault even if the pause cannot be recorded.
      beforeHeal: id => this.#pause({ does: 'heal', id, fault }).catch(() => undefined),
      afterHeal: async signal => {
        // `healAll` does this itself.
        if (this.#open.size > 0 || this.#healing > 0) return
        const left = (await this.#options.power?.bringBack(signal)) ?? []
        if (left.length > 0) throw new Error(left.join('\n'))
      },
    })
    this.#open.add(lease)
    this.#all.push(fault)
    const injected = lease.inject(this.#over.signal)
    this.#injecting.add(injected)
    try {
      await injected
    } finally {
      this.#injecting.delete(injected)
    }
    return lease
  }

  async #makeWay({ kind, node, title }: Fault): Promise<void> {
    const { access, kinds } = this.#options
    await kinds[kind]?.makeWay?.(node, { access, signal: this.#over.signal }).catch((cause: unknown) => {
      throw new NotProven(`${title}: not injected: ${messageOf(cause)}`, { cause })
    })
  }

  /** Pauses for the presenter, unless a fault is being injected or healed or the scenario is over. */
  async #pause(next: { does: 'fault' | 'heal'; id?: string; fault: Fault }): Promise<void> {
    if (this.#closed || this.#healing > 0 || this.#injecting.size > 0) return
    const leftMs = Math.min(...[...this.#open].map(lease => lease.leftMs))
    await this.#options.pace?.before({ ...next, leftMs, signal: this.#over.signal })
  }

  /** After `healAll` on an aborted scenario: runs the actions, such as a restart, that a heal needs to take effect. */
  putInForce(signal?: AbortSignal): Promise<string[]> {
    const act = async (fault: Fault, until: AbortSignal): Promise<void> => {
      const lengthMs = milliseconds(usualLength('off', this.#options.access.target))
      const lease = new OpenLease(fault, lengthMs, this.#options, { closed: () => undefined })
      await lease.inject(until)
      await lease.heal(until)
    }
    return putInForce(this.#all, this.#options, act, signal)
  }

  /**
   * Heals all open faults, newest first, and continues past errors. `left` lists the faults that could not be healed,
   * with manual instructions. `lapsed` lists those that had ended too early.
   */
  async healAll(signal?: AbortSignal): Promise<{ left: string[]; lapsed: string[] }> {
    this.#healing += 1
    try {
      this.#over.abort(new Error('all faults are being healed'))
      await Promise.allSettled(this.#injecting)
      const left: string[] = []
      const lapsed: string[] = []
      for (const lease of [...this.#open].reverse()) {
        try {
          await lease.heal(signal)
        } catch (error) {
          if (error instanceof NotProven) lapsed.push(error.message)
          else left.push(messageOf(error))
        }
      }
      left.push(...((await this.#options.power?.bringBack(signal)) ?? []))
      return { left, lapsed }
    } finally {
      this.#healing -= 1
      if (this.#healing === 0) this.#over = new AbortController()
    }
  }
}

interface LeaseHooks {
  closed(): void
  /** called before a proven fault is healed */
  beforeHeal?(id: string): Promise<void>
  afterHeal?(signal: AbortSignal | undefined): Promise<void>
}

class OpenLease implements Lease {
  readonly id = randomBytes(4).toString('hex')
  fault: Fault
  said = ''
  saidAtHeal = ''
  isOver = false
  unproven: FaultContext['unproven']
  readonly #lengthMs: number
  readonly #options: LeaseOptions
  readonly #hooks: LeaseHooks
  readonly #requestedAtMs = performance.now()
  #provenAtMs = 0
  /** the earliest time at which the node's own timer may undo the fault */
  #nodeUndoesAtMs = Infinity
  #healed: Promise<void> | undefined
  /** the wait for a fault that ends by itself, which never rejects */
  #ending: Promise<Proof> | undefined
  readonly #abandoned = new AbortController()
  readonly #watched: WatchedFault
  /** whether the fault was still active when its heal began */
  #lastProof: Promise<Proof | undefined> | undefined

  constructor(fault: Fault, lengthMs: number, options: LeaseOptions, hooks: LeaseHooks) {
    this.fault = fault
    this.#lengthMs = lengthMs
    this.#options = options
    this.#hooks = hooks
    const kind = options.kinds[fault.kind]
    this.#watched = {
      id: this.id,
      node: fault.node,
      effect: kind?.effect(fault.parameters) ?? 'unharmed',
      requestedAt: this.#now,
      ...(kind?.keepsPower && { keepsPower: true }),
      ...(kind?.removesPod && { removesPod: true }),
      ...(fault.custom && { isCustom: true }),
      ...(kind?.inForce && {
        hasEnded: async () => (await (this.#lastProof ?? this.#stillActive()).catch(() => undefined))?.proven === false,
      }),
    }
    options.power?.add(this.#watched)
  }

  get #now(): number {
    return now(this.#options.history.clock)
  }

  #close(): void {
    this.#watched.closedAt ??= this.#now
    this.#hooks.closed()
  }

  /** The time left until the fault's deadline. */
  get leftMs(): number {
    return this.#requestedAtMs + this.#lengthMs - performance.now()
  }

  async inject(over: AbortSignal): Promise<void> {
    const { journal, access, kinds } = this.#options
    const { id, fault } = this
    const kind = kinds[fault.kind]
    if (!kind) throw new Error(`unknown fault ${fault.kind}; the faults are: ${Object.keys(kinds).join(', ')}`)
    using limit = limited(faultLimitMs(access.target) + extraTimeOf(fault, kinds).lastsMs, over)
    let waitedForPerson = false
    let stop: FaultEvent['stop']
    const context: FaultContext = {
      access,
      lease: id,
      deadlineMs: this.#lengthMs + guardianGraceMs + nodeGraceMs,
      signal: limit.signal,
      doneByHand: () => (waitedForPerson = true),
      stopped: ending => (stop = (ending.killed ?? ending.extraMs) ? ending : undefined),
      armed: detail => journal.append({ type: 'lease', id, phase: 'armed', by: 'harness', detail }),
    }
    const owner = ownIdentity()
    this.#nodeUndoesAtMs = performance.now() + context.deadlineMs
    try {
      journal.append(
        { type: 'lease', id, phase: 'requested', by: 'harness', owner, fault, ...this.#deadline() },
        { durable: true },
      )
      this.#record('requested', fault.title, {
        limitMs: this.#lengthMs,
        effect: effectOf(fault, kinds, access.target),
        ...(kind.mechanism && { mechanism: kind.mechanism }),
        ...(deviceOf(access.target, fault.node)
          ? { dependents: nodesBrokenBy([fault], kinds, access.target) }
          : kind.drops && { drops: kind.drops(fault.parameters) }),
        ...(fault.plannedOutage && { plannedOutage: true }),
        ...(fault.custom && { description: fault.custom.description }),
      })
      const unsafe = whyNotOnPod(fault, access.target)
      if (unsafe !== undefined) throw new Error(unsafe)
      await this.#options.power?.afterBoot.begin(context.signal)
      const running = kind.stops?.(fault.parameters, fault.node) && (await recordServices(fault.node, journal, context))
      const parameters = kind.prepare ? await kind.prepare(fault.parameters, fault.node, context) : fault.parameters
      this.fault = { ...fault, parameters }
      journal.append({ type: 'lease', id, phase: 'injecting', by: 'harness', parameters, running }, { durable: true })
      // Confirm last: with the journal entry above, another test host can undo the fault.
      await this.#options.ownership?.confirm()
    } catch (cause) {
      // The node is unchanged so far, so there is nothing to undo.
      this.#close()
      noted(() => journal.append({ type: 'lease', id, phase: 'cancelled', by: 'harness', detail: messageOf(cause) }))
      noted(() => {
        for (const phase of ['healed', 'proven-healed'] as const) this.#record(phase, 'it was never injected')
      })
      throw new NotProven(`${fault.title}: not injected: ${messageOf(cause)}`, { cause })
    }
    try {
      const startedMs = performance.now()
      this.said = (await kind.inject(this.fault.parameters, fault.node, context)) ?? ''
      const notBefore = Math.floor(this.#now - (kind.timeoutMs?.(fault.parameters) ?? usualProofLagMs))
      journal.append({ type: 'lease', id, phase: 'injected', by: 'harness' })
      const proof = await kind.prove(this.fault.parameters, fault.node, context)
      if (!proof.proven) throw new Error(proof.why)
      this.#provenAtMs = performance.now()
      this.#watched.provenAt = this.#now
      journal.append({ type: 'lease', id, phase: 'proven', by: 'harness', detail: proof.evidence })
      this.#record('proven', stop?.killed ? `${proof.evidence}; the stop ended in a kill` : proof.evidence, {
        ...(waitedForPerson ? { notBefore } : { tookMs: Math.ceil(performance.now() - startedMs) }),
        ...(stop && { stop }),
      })
    } catch (cause) {
      this.unproven = limit.signal.aborted || isUnanswered(cause) ? 'interrupted' : 'failed'
      const unproven = new NotProven(`${fault.title}: not proven, so the result is inconclusive: ${messageOf(cause)}`, {
        cause,
      })
      try {
        await this.heal()
      } catch (error) {
        throw new AggregateError([unproven, error], `${unproven.message}\n${messageOf(error)}`)
      }
      throw unproven
    }
    this.#healWhenOver(kind)
  }

  /** The history must show the end of such a fault when it happens, whatever the scenario is doing then. */
  #healWhenOver(kind: FaultKind): void {
    const context = { access: this.#options.access, signal: this.#abandoned.signal }
    this.#ending = kind.untilOver?.(this.fault.parameters, this.fault.node, context).then(
      proof => {
        this.isOver = proof.proven
        // The scenario's own call of heal() gets any error.
        if (this.isOver) this.heal().catch(() => undefined)
        return proof
      },
      (error: unknown) => ({ proven: false, why: messageOf(error) }),
    )
  }

  async #untilOver(signal = this.#abandoned.signal): Promise<Proof | undefined> {
    await Promise.race([this.#ending, aborted(signal)]).catch((reason: unknown) => this.#abandoned.abort(reason))
    return this.#ending
  }

  hold(length: Duration, signal: AbortSignal): Promise<void> {
    return pause(Math.max(0, this.#provenAtMs + milliseconds(length) - performance.now()), undefined, { signal })
  }

  heal(signal?: AbortSignal): Promise<void> {
    this.#healed ??= this.#heal(signal).catch((error: unknown) => {
      if (error instanceof NotHealed) this.#healed = undefined
      throw error
    })
    return this.#healed
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const healedBefore = this.#healed !== undefined
    try {
      await this.heal()
    } catch (error) {
      // An explicit heal() has reported this already.
      if (!healedBefore || !(error instanceof NotProven)) throw error
    }
  }

  async #heal(signal: AbortSignal | undefined): Promise<void> {
    const end = this.#ending && (await this.#untilOver(signal))
    if (this.#provenAtMs > 0 && !end) await this.#hooks.beforeHeal?.(this.id)
    const { journal, power } = this.#options
    const startedMs = performance.now()
    const before = journal.read().leases.find(({ id }) => id === this.id)
    const undoneBy =
      before?.healer === 'guardian' ? 'the guardian' : startedMs > this.#nodeUndoesAtMs ? 'the node itself' : undefined
    const endedEarly = this.#provenAtMs > 0 && undoneBy === undefined ? await this.#endedEarly(signal) : undefined
    // The second look is for a node that was still booting at the first.
    const wasFenced = async (): Promise<boolean> =>
      endedEarly !== undefined && power !== undefined && power.explainsEndOf(this.#watched)
    const isExplained = await wasFenced()
    this.#watched.healingAt ??= this.#now
    const watching = power && { revive: power.powerOn.bind(power), afterBoot: power.afterBoot }
    const { said } = await healLease({ ...this.#options, ...watching, by: 'harness' }, this, signal)
    this.saidAtHeal = said
    const hasLapsed = endedEarly !== undefined && !isExplained && !(await wasFenced())
    this.#close()
    await this.#hooks.afterHeal?.(signal)
    if (undoneBy)
      throw new NotProven(
        `${this.fault.title}: it reached its deadline of ${sayMs(this.#lengthMs)} and was undone by ${undoneBy}, ` +
          'so later observations prove nothing. Set a longer deadline: inject(…, { for: … })',
      )
    if (end?.proven === false)
      throw new NotProven(`${this.fault.title}: not proven, so the result is inconclusive: ${end.why}`)
    if (hasLapsed)
      throw new NotProven(
        `${this.fault.title}: it may have ended before it was healed (${endedEarly}), so the result is inconclusive`,
      )
    if (this.#provenAtMs > 0) await this.#requireNotDisproven(signal)
  }

  async #requireNotDisproven(signal = new AbortController().signal): Promise<void> {
    const { access, kinds } = this.#options
    const { kind, node, title } = this.fault
    const why = await kinds[kind]?.disprove?.(this.#requestedAtMs, node, { access, signal })
    if (why !== undefined) throw new NotProven(`${title}: not proven, so the result is inconclusive: ${why}`)
  }

  /** Why the fault may have ended before it was healed, or undefined if it is still active. */
  async #endedEarly(signal: AbortSignal | undefined): Promise<string | undefined> {
    this.#lastProof = this.#stillActive(signal)
    return this.#lastProof.then(proof => (proof?.proven === false ? proof.why : undefined), messageOf)
  }

  /** Undefined for a fault with no lasting state. */
  async #stillActive(signal?: AbortSignal): Promise<Proof | undefined> {
    const { access, kinds } = this.#options
    const { id, fault } = this
    const kind = kinds[fault.kind]
    if (!kind?.inForce) return undefined
    const limitMs = inspectionTimeoutMs(access.target) + (kind.timeoutMs?.(fault.parameters) ?? 0)
    using limit = limited(limitMs, signal)
    return await kind.inForce(fault.parameters, fault.node, {
      access,
      lease: id,
      deadlineMs: limitMs,
      signal: limit.signal,
      armed: () => undefined,
    })
  }

  #record(
    phase: FaultPhase,
    detail: string,
    more: Omit<FaultEvent, 't' | 'type' | 'id' | 'fault' | 'node' | 'phase' | 'detail'> = {},
  ): void {
    const { node, isChange } = this.fault
    if (isChange) return
    this.#options.history.append({
      type: 'fault',
      id: this.id,
      fault: recordedName(this.fault),
      node,
      phase,
      detail,
      ...more,
    })
  }

  #deadline(): { deadlineNs: string; deadlineUtc: string } {
    return {
      deadlineNs: String(process.hrtime.bigint() + BigInt(Math.round(this.#lengthMs * 1e6))),
      deadlineUtc: new Date(Date.now() + this.#lengthMs).toISOString(),
    }
  }
}
