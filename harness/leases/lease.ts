// Faults are leases: on disk before they are done, proven before anybody builds on them, and healed whatever happens.
import { messageOf } from '../text/error-text.ts'
import { randomBytes } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import type { Access } from '../access.ts'
import { milliseconds, sayMs, type Duration } from '../time/duration.ts'
import { nodesBrokenBy, recordedName, type Fault, type FaultContext, type FaultKind } from '../fault.ts'
import { healLease, noted, NotHealed } from './heal.ts'
import { putInForce } from './in-force.ts'
import type { FaultEvent, FaultPhase, HistoryWriter } from '../history/history.ts'
import type { Journal } from './journal.ts'
import { faultLimitMs, healingLimitMs, inspectionTimeoutMs, usualLength } from './limits.ts'
import type { Ownership } from './ownership.ts'
import { limited } from '../time/deadline.ts'
import { identityOf } from '../host/process-identity.ts'

/** The guardian comes after the harness, and what was armed on the node after the guardian. In ms. */
export const guardianGraceMs = 5000
const nodeGraceMs = 10_000

/** The fault did not bite, or did not last as long as it should have: whatever was seen meanwhile says nothing. */
export class NotProven extends Error {
  override name = 'NotProven'
}

/** An injected fault. It lasts until `heal()` is called or its `await using` block ends. */
export interface Lease extends AsyncDisposable {
  readonly id: string
  readonly fault: Fault
  /** what the product printed when the fault was done, and when it was undone */
  readonly said: string
  readonly saidAtHeal: string
  /** Keeps the fault in force until that long after it was proven. */
  hold(length: Duration, signal: AbortSignal): Promise<void>
  /** Undoes it and proves that. Any number of calls heal once; after a failure the next call tries again. */
  heal(): Promise<void>
}

export interface LeaseOptions {
  access: Access
  journal: Journal
  history: HistoryWriter
  kinds: Readonly<Record<string, FaultKind>>
  /** where several machines share the cluster */
  ownership?: Ownership
  /** for people who follow the scenario, and may hold it up before each fault and each heal */
  pace?: LeasePace
}

export interface LeasePace {
  /** how long a fault may last when nobody says, while people talk */
  readonly usualLength: Duration
  before(next: {
    does: 'fault' | 'heal'
    id?: string
    fault: Fault
    /** until a fault in force reaches its limit */
    leftMs: number
    /** aborted when everything is healed: nobody is waited for then */
    signal?: AbortSignal
  }): Promise<void>
}

export interface InjectOptions {
  /** how long it may last; more than the usual where it is meant to */
  for?: Duration
  /** this very moment is the point: nobody who follows the scenario is waited for */
  atOnce?: boolean
}

/** Owns the faults of a scenario. */
export class Leases {
  readonly #options: LeaseOptions
  /** in the order in which they were asked for */
  readonly #open = new Set<OpenLease>()
  readonly #injecting = new Set<Promise<unknown>>()
  /** all that were asked for */
  readonly #all: Fault[] = []
  #over = new AbortController()
  #healing = 0
  #closed = false

  constructor(options: LeaseOptions) {
    this.#options = options
  }

  /** How many faults there are, or may be. */
  get open(): number {
    return this.#open.size
  }

  /** Longest that healing all of them may take, in ms. */
  get healingLimitMs(): number {
    const { kinds, access } = this.#options
    return healingLimitMs(
      Array.from(this.#open, ({ fault }) => kinds[fault.kind]),
      access.target,
    )
  }

  /**
   * From now on nothing is injected any more: a body that outlives its limit must not begin anew what has just been
   * healed.
   */
  close(): void {
    this.#closed = true
  }

  /** Does the fault and proves it. Rejects with NotProven, and nothing is left of it, when that fails. */
  async inject(fault: Fault, { for: length, atOnce = false }: InjectOptions = {}): Promise<Lease> {
    if (!atOnce) await this.#waited({ does: 'fault', fault })
    if (this.#closed) throw new Error(`${fault.title}: not injected, because the scenario is over`)
    if (this.#healing > 0) throw new Error(`${fault.title}: not injected, because everything is being healed`)
    // By its rehearsal the scenario breaks one node at a time; with other roles than there it may not.
    const broken = nodesBrokenBy([...[...this.#open].map(lease => lease.fault), fault], this.#options.kinds)
    if (this.#options.access.target.mayLose === 'one node' && broken.length > 1)
      throw new Error(
        `${fault.title}: not injected, because ${broken.join(' and ')} would be broken at once, and the target may lose only one node at a time`,
      )
    const effect = this.#options.kinds[fault.kind]?.effect(fault.parameters) ?? 'unharmed'
    const { access, pace } = this.#options
    const usual = effect === 'unharmed' || !pace ? usualLength(effect, access.target) : pace.usualLength
    const lease = new OpenLease(fault, milliseconds(length ?? usual), this.#options, {
      closed: () => this.#open.delete(lease),
      // A pause that cannot be written down must not keep the fault in force.
      beforeHeal: id => this.#waited({ does: 'heal', id, fault }).catch(() => undefined),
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

  /** Nobody is waited for while something is being done, or once the scenario is over. */
  async #waited(next: { does: 'fault' | 'heal'; id?: string; fault: Fault }): Promise<void> {
    if (this.#closed || this.#healing > 0 || this.#injecting.size > 0) return
    const leftMs = Math.min(...[...this.#open].map(lease => lease.leftMs))
    await this.#options.pace?.before({ ...next, leftMs, signal: this.#over.signal })
  }

  /** After `healAll`, for a scenario that was cut off: what it would have done so that the undoing is in force. */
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
   * Heals everything that is open, the last first, and goes on past what cannot be healed: that is in `left`, with how
   * to undo it by hand. In `lapsed`: what others had undone too early.
   */
  async healAll(signal?: AbortSignal): Promise<{ left: string[]; lapsed: string[] }> {
    this.#healing += 1
    try {
      this.#over.abort(new Error('everything is being healed'))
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
      return { left, lapsed }
    } finally {
      this.#healing -= 1
      if (this.#healing === 0) this.#over = new AbortController()
    }
  }
}

interface LeaseHooks {
  closed(): void
  /** before the scenario itself heals it */
  beforeHeal?(id: string): Promise<void>
}

class OpenLease implements Lease {
  readonly id = randomBytes(4).toString('hex')
  fault: Fault
  said = ''
  saidAtHeal = ''
  readonly #lengthMs: number
  readonly #options: LeaseOptions
  readonly #hooks: LeaseHooks
  readonly #requestedAtMs = performance.now()
  #provenAtMs = 0
  /** from when on the node may have undone it by itself */
  #nodeUndoesAtMs = Infinity
  #healed: Promise<void> | undefined

  constructor(fault: Fault, lengthMs: number, options: LeaseOptions, hooks: LeaseHooks) {
    this.fault = fault
    this.#lengthMs = lengthMs
    this.#options = options
    this.#hooks = hooks
  }

  /** until it has reached its limit */
  get leftMs(): number {
    return this.#requestedAtMs + this.#lengthMs - performance.now()
  }

  async inject(over: AbortSignal): Promise<void> {
    const { journal, access, kinds } = this.#options
    const { id, fault } = this
    const kind = kinds[fault.kind]
    if (!kind) throw new Error(`no fault is called ${fault.kind}; there are: ${Object.keys(kinds).join(', ')}`)
    using limit = limited(faultLimitMs(access.target) + (kind.lastsMs ?? 0), over)
    const context: FaultContext = {
      access,
      lease: id,
      deadlineMs: this.#lengthMs + guardianGraceMs + nodeGraceMs,
      signal: limit.signal,
      armed: detail => journal.append({ type: 'lease', id, phase: 'armed', by: 'harness', detail }),
    }
    const owner = identityOf(process.pid)
    if (!owner) throw new Error('this process is not to be found in /proc; Haywire needs Linux')
    this.#nodeUndoesAtMs = performance.now() + context.deadlineMs
    try {
      journal.append(
        { type: 'lease', id, phase: 'requested', by: 'harness', owner, fault, ...this.#deadline() },
        { durable: true },
      )
      this.#tell('requested', fault.title, {
        limitMs: this.#lengthMs,
        effect: kind.effect(fault.parameters),
        ...(kind.drops && { drops: kind.drops(fault.parameters) }),
        ...(fault.custom && { description: fault.custom.description }),
      })
      const parameters = kind.prepare ? await kind.prepare(fault.parameters, fault.node, context) : fault.parameters
      this.fault = { ...fault, parameters }
      journal.append({ type: 'lease', id, phase: 'injecting', by: 'harness', parameters }, { durable: true })
      // The last thing before the fault: with what has just been written, another machine can undo it.
      await this.#options.ownership?.confirm()
    } catch (cause) {
      // Nothing was done yet, so there is nothing to undo.
      this.#hooks.closed()
      noted(() => journal.append({ type: 'lease', id, phase: 'cancelled', by: 'harness', detail: messageOf(cause) }))
      noted(() => {
        for (const phase of ['healed', 'proven-healed'] as const) this.#tell(phase, 'it was never done')
      })
      throw new NotProven(`${fault.title}: not injected: ${messageOf(cause)}`, { cause })
    }
    try {
      this.said = (await kind.inject(this.fault.parameters, fault.node, context)) ?? ''
      journal.append({ type: 'lease', id, phase: 'injected', by: 'harness' })
      const proof = await kind.prove(this.fault.parameters, fault.node, context)
      if (!proof.proven) throw new Error(proof.why)
      this.#provenAtMs = performance.now()
      journal.append({ type: 'lease', id, phase: 'proven', by: 'harness', detail: proof.evidence })
      this.#tell('proven', proof.evidence)
    } catch (cause) {
      const unproven = new NotProven(`${fault.title}: not proven, so nothing can be concluded: ${messageOf(cause)}`, {
        cause,
      })
      try {
        await this.heal()
      } catch (error) {
        throw new AggregateError([unproven, error], `${unproven.message}\n${messageOf(error)}`)
      }
      throw unproven
    }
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
    if (this.#provenAtMs > 0) await this.#hooks.beforeHeal?.(this.id)
    const { journal } = this.#options
    const startedMs = performance.now()
    const before = journal.read().leases.find(({ id }) => id === this.id)
    const undoneBy =
      before?.healer === 'guardian' ? 'the guardian' : startedMs > this.#nodeUndoesAtMs ? 'the node itself' : undefined
    const endedEarly = this.#provenAtMs > 0 && undoneBy === undefined ? await this.#endedEarly(signal) : undefined
    const { said } = await healLease({ ...this.#options, by: 'harness' }, this, signal)
    this.saidAtHeal = said
    this.#hooks.closed()
    if (undoneBy)
      throw new NotProven(
        `${this.fault.title}: it had lasted ${sayMs(this.#lengthMs)} and was undone by ${undoneBy}; what was seen after that says nothing. Give it longer: inject(…, { for: … })`,
      )
    if (endedEarly !== undefined)
      throw new NotProven(
        `${this.fault.title}: it may have ended before it was undone (${endedEarly}), so what was seen meanwhile proves nothing`,
      )
  }

  /** Why it may have ended before anybody undid it. */
  async #endedEarly(signal: AbortSignal | undefined): Promise<string | undefined> {
    const { access, kinds } = this.#options
    const { id, fault } = this
    const kind = kinds[fault.kind]
    if (!kind?.inForce) return undefined
    const limitMs = inspectionTimeoutMs(access.target)
    using limit = limited(limitMs, signal)
    try {
      const proof = await kind.inForce(fault.parameters, fault.node, {
        access,
        lease: id,
        deadlineMs: limitMs,
        signal: limit.signal,
        armed: () => undefined,
      })
      return proof.proven ? undefined : proof.why
    } catch (error) {
      return messageOf(error)
    }
  }

  #tell(
    phase: FaultPhase,
    detail: string,
    more: Pick<FaultEvent, 'limitMs' | 'effect' | 'drops' | 'description'> = {},
  ): void {
    const { node } = this.fault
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
