// Runs clients that overwrite a few registers, each time with a new value, and keep reading them everywhere.
import type { HistoryWriter, OpEvent } from '../history/history.ts'
import type { Journal } from '../leases/journal.ts'
import type { Target } from '../target/target.ts'
import { now } from '../time/clock.ts'
import { eventually, NotObserved, type PollResult } from '../time/eventually.ts'
import { Backoff, type BackoffPlan } from './backoff.ts'
import type { Cues } from './cues.ts'
import { Pacing } from './pacing.ts'
import { registerOps } from './register-ops.ts'
import { registerPrefixOf, tryRegister, type Place, type RegisterStore } from './register-store.ts'
import type { CreateAnswer } from './workload.ts'

/** The registers that are written at the same time. With so few, writes and reads of one register often overlap. */
const perGeneration = 2
/** Every register is read at every node in the end, which must not take long. */
const mostGenerations = 16
/** One client may hang until its timeout while the other goes on. */
const clientsPerPlace = 2
/** How long a standby may lag after the last write. */
const catchUp = '30s'
const backoffPlan: BackoffPlan = { free: 4, firstGapMs: 20_000, steadyGapMs: 20_000, steadyAttempts: 0, limits: [] }

interface Parts {
  target: Target
  run: string
  history: HistoryWriter
  journal: Journal
  store: RegisterStore
  /** without them, unanswered operations are not spaced out */
  cues?: Cues
}

export class Registers {
  readonly #parts: Parts
  readonly #prefix: string
  readonly #over = new AbortController()
  readonly #running = new Set<Promise<unknown>>()
  /** the places at which a read that follows a write is in flight */
  readonly #followedUp = new Set<Place>()
  readonly #writes = new Map<string, { sentT: number; acknowledgedT: number; failed: boolean }>()
  /** for each register, when the newest value that was read had been sent */
  readonly #newestRead = new Map<number, number>()
  /** by operation and place */
  readonly #backoffs = new Map<string, Backoff>()
  #generation = 0
  /** whether the value of a failed write was read since the last acknowledgement */
  #keepsUnacknowledged = false
  #operations = 0

  constructor(parts: Parts) {
    this.#parts = parts
    this.#prefix = registerPrefixOf(parts.target, parts.run, parts.history.clock)
  }

  /** Rejects unless `get` returns what `set` wrote. The clients run until `stop()`, so that they observe the heal. */
  async start(signal: AbortSignal): Promise<void> {
    const { target, journal, store } = this.#parts
    const { perSecond = 1, cleanUp } = target.workload ?? {}
    if (cleanUp === 'remove')
      journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix: this.#prefix }, { durable: true })
    await tryRegister(store, this.#prefix, signal)
    // Each write comes with two reads, so the registers add about as many operations as the records have.
    const everyMs = 1000 / Math.min(perSecond, Math.max(1, perSecond / 3))
    this.#startAt(store.setAt, everyMs, place => this.#writerAt(place))
    this.#startAt(store.getAt, everyMs, place => turn => this.#get(registerOps.get, this.#toRead(turn), place))
  }

  /** Resolves when the operations in flight have finished or timed out. */
  async stop(): Promise<void> {
    this.#over.abort()
    await Promise.all(this.#running)
  }

  /** Reads every register at every place. It asks again while one has no answer, or an answer that may be lag. */
  async readBack(signal: AbortSignal): Promise<void> {
    const pending = new Set(this.#newestRead.keys())
    /** for each register, whether the last answer of each place was behind */
    const answers = new Map([...pending].map(register => [register, new Map<Place, boolean>()]))
    const observe = async (until: AbortSignal): Promise<PollResult<undefined>> => {
      await Promise.all(
        this.#parts.store.getAt.map(async place => {
          for (const register of pending) {
            const value = until.aborted ? undefined : await this.#get(registerOps.finalGet, register, place)
            if (value === undefined) return
            answers.get(register)?.set(place, this.#isBehind(register, value))
          }
        }),
      )
      for (const [register, behind] of answers)
        if (behind.size > 0 && !behind.values().some(Boolean)) pending.delete(register)
      return { value: undefined, satisfied: pending.size === 0, observed: `${pending.size} are not` }
    }
    try {
      await eventually('the registers are current', observe, { within: catchUp, every: '1s', signal })
    } catch (error) {
      // The checks judge what was read.
      if (!(error instanceof NotObserved)) throw error
    }
  }

  /** Starts clients at each place. Together they act once every `everyMs`. */
  #startAt(places: Place[], everyMs: number, clientAt: (place: Place) => (turn: number) => Promise<unknown>): void {
    const clients = Array.from({ length: clientsPerPlace }, () => places.map(clientAt)).flat()
    clients.forEach((act, index) => {
      const pacing = new Pacing(this.#parts.history.clock, index * everyMs)
      const loop = async (): Promise<void> => {
        for (let turn = index; await pacing.slot(this.#over.signal); turn += 1) {
          await act(turn)
          pacing.advance(everyMs * clients.length)
        }
      }
      this.#track(loop())
    })
  }

  #track(work: Promise<unknown>): void {
    this.#running.add(work)
    // `stop()` reports a rejection.
    work.then(
      () => this.#running.delete(work),
      () => undefined,
    )
  }

  /**
   * When writes begin to fail, the clients move on to new registers. Otherwise the first write after a failover would
   * overwrite the evidence of what the failover lost.
   */
  #writerAt(place: Place): (turn: number) => Promise<void> {
    let workedIn: number | undefined
    return async turn => {
      const generation = this.#generation
      const register = registerOf(generation, turn)
      const phase = await this.#set(register, place)
      if (phase === undefined) return
      if (phase !== 'fail') this.#followUp(register)
      if (phase === 'ok') this.#keepsUnacknowledged = false
      else if (workedIn === this.#generation) this.#moveOn()
      workedIn = phase === 'ok' ? generation : undefined
    }
  }

  #moveOn(): void {
    this.#generation = Math.min(this.#generation + 1, mostGenerations - 1)
  }

  /** A value that was read although its write failed is the likeliest to be lost, so nothing may overwrite it. */
  #keepUnacknowledged(register: number): void {
    if (this.#keepsUnacknowledged) return
    this.#keepsUnacknowledged = true
    if (register >= registerOf(this.#generation, 0)) this.#moveOn()
  }

  /** A read straight after a write finds a node that lags by only a moment, or that shows a value too early. */
  #followUp(register: number): void {
    const { getAt } = this.#parts.store
    const place = getAt[this.#writes.size % getAt.length]
    if (this.#followedUp.has(place) || this.#over.signal.aborted) return
    this.#followedUp.add(place)
    this.#track(this.#get(registerOps.get, register, place).finally(() => this.#followedUp.delete(place)))
  }

  /** Every third read goes to the previous registers, whose last writes may still appear or disappear. */
  #toRead(turn: number): number {
    return registerOf(Math.max(0, this.#generation - (turn % 3 === 0 ? 1 : 0)), turn)
  }

  #backoffOf(f: string, place: Place): Backoff {
    const { history, cues } = this.#parts
    const key = `${f} ${place?.name}`
    const backoff =
      this.#backoffs.get(key) ?? new Backoff(backoffPlan, history.clock, f === registerOps.finalGet ? undefined : cues)
    this.#backoffs.set(key, backoff)
    return backoff
  }

  /** Returns undefined if the write was held back. */
  async #set(register: number, place: Place): Promise<CreateAnswer['phase'] | undefined> {
    const { history, store } = this.#parts
    const turn = this.#backoffOf(registerOps.set, place).take()
    if (!turn) return undefined
    const value = `v${this.#writes.size + 1}`
    const sentT = now(history.clock)
    const write = { sentT, acknowledgedT: Infinity, failed: false }
    this.#writes.set(value, write)
    const answer = await store.set(this.#prefix + register, value, place)
    turn.ended(answer)
    this.#record({ t: sentT, f: registerOps.set, ...answer, value }, register, place)
    if (answer.phase === 'ok') write.acknowledgedT = now(history.clock)
    else write.failed = true
    return answer.phase
  }

  /** Returns undefined if the read failed, or was held back. */
  async #get(f: string, register: number, place: Place): Promise<string | null | undefined> {
    const { history, store } = this.#parts
    const turn = this.#backoffOf(f, place).take()
    if (!turn) return undefined
    const t = now(history.clock)
    const answer = await store.get(this.#prefix + register, place)
    turn.ended(answer)
    this.#record({ t, f, ...answer }, register, place)
    if (answer.phase !== 'ok') return undefined
    const { sentT = -Infinity, failed } = this.#writes.get(answer.value ?? '') ?? {}
    if (failed) this.#keepUnacknowledged(register)
    this.#newestRead.set(register, Math.max(sentT, this.#newestRead.get(register) ?? sentT))
    return answer.value
  }

  #isBehind(register: number, value: string | null): boolean {
    const storedBy = this.#writes.get(value ?? '')?.acknowledgedT ?? -Infinity
    return storedBy < (this.#newestRead.get(register) ?? -Infinity)
  }

  /** One event for each operation, not two, halves the time and memory that a long history takes. */
  #record(result: Pick<OpEvent, 't' | 'f' | 'phase' | 'value' | 'error'>, register: number, place: Place): void {
    const { history } = this.#parts
    // Rounding up keeps the real end inside the recorded interval.
    const tookMs = Math.ceil((now(history.clock) - result.t) * 1000) / 1000
    const id = (this.#operations += 1)
    history.append({ type: 'op', id, client: 'registers', key: String(register), node: place?.name, ...result, tookMs })
  }
}

/** Registers count from 1, because `tryRegister` uses 0. */
function registerOf(generation: number, turn: number): number {
  return generation * perGeneration + (turn % perGeneration) + 1
}
