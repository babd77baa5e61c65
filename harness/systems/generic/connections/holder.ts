// Keeps a connection to an endpoint in use during a scenario, and records every answer and how the connection ended.
import { setTimeout as pause } from 'node:timers/promises'
import type { Endpoint } from '../../../endpoints/endpoint.ts'
import { answerMs, type Recording } from '../../../probes/client.ts'
import { OpenConnection } from '../../../probes/open-connection.ts'
import { rounded } from '../../../probes/samples.ts'
import { now } from '../../../time/clock.ts'
import { aborted, limited } from '../../../time/deadline.ts'
import { answeredWithinMs, connectionProbe, type ConnectionSample } from './samples.ts'

/** How long the end of a scenario waits to learn whether the server closes idle connections. */
const idleTrialMs = 60_000

export class ConnectionHolder {
  readonly #endpoint: Endpoint
  readonly #everyMs: number
  readonly #recording: Recording
  readonly #nextId: () => number
  readonly #stopped = new AbortController()
  readonly #idleTrials: Promise<void>[] = []
  #running: Promise<void> | undefined
  #inUse: { connection: OpenConnection; answeredAt: number } | undefined
  #nextOutcome = Promise.withResolvers<void>()

  constructor(endpoint: Endpoint, options: Recording & { everyMs: number; nextId: () => number }) {
    this.#endpoint = endpoint
    this.#everyMs = options.everyMs
    this.#recording = options
    this.#nextId = options.nextId
  }

  /** Resolves after the first attempt to open a connection. One that ends is replaced, for the next fault. */
  async start(): Promise<void> {
    this.#running = this.#hold(await this.#open())
  }

  /** Waits for the next answer if the endpoint serves, and gives the connection up if that is overdue. */
  async settle(signal: AbortSignal): Promise<void> {
    const [inUse, outcome] = [this.#inUse, this.#nextOutcome.promise]
    if (!inUse) return
    using fresh = await this.#open()
    if (!fresh) return
    // The check learns from the endpoint's probes when the outage ended, and they may lag by a request.
    using limit = limited(answeredWithinMs(this.#now - inUse.answeredAt) + answerMs, signal)
    await Promise.race([outcome, aborted(limit.signal).catch(() => undefined)])
    if (limit.expired) inUse.connection[Symbol.dispose]()
  }

  /** With a signal, it first waits for the evidence that is still to come. */
  async stop(signal?: AbortSignal): Promise<void> {
    if (signal) {
      await this.settle(signal)
      using limit = limited(idleTrialMs, signal)
      await Promise.race([Promise.all(this.#idleTrials), aborted(limit.signal).catch(() => undefined)])
    }
    this.#stopped.abort()
    this.#inUse?.connection[Symbol.dispose]()
    await Promise.all([this.#running, ...this.#idleTrials])
  }

  async #hold(first: OpenConnection | undefined): Promise<void> {
    if (first) await this.#use(first)
    for (let next = await this.#reopen(); next; next = await this.#reopen()) await this.#use(next)
  }

  async #use(opened: OpenConnection): Promise<void> {
    using connection = opened
    const id = this.#nextId()
    const inUse = (this.#inUse = { connection, answeredAt: this.#now })
    this.#record(id, 'answered', inUse.answeredAt)
    while (await this.#rested(this.#everyMs)) {
      const t = this.#now
      const outcome = await connection.ask()
      // A request that the end of the scenario cut short is no evidence.
      if (this.#stopped.signal.aborted && this.#now - t < answerMs) break
      this.#record(id, outcome, t)
      if (outcome === 'reset' || outcome === 'closed')
        this.#idleTrials.push(this.#tryIdling(id, this.#now - inUse.answeredAt))
      inUse.answeredAt = this.#now
      this.#nextOutcome.resolve()
      this.#nextOutcome = Promise.withResolvers()
      if (outcome !== 'answered') break
    }
    this.#inUse = undefined
  }

  /** To its server, a connection is idle during an outage. This shows whether it closes one that is idle as long. */
  async #tryIdling(id: number, idleMs: number): Promise<void> {
    using connection = await this.#reopen()
    const t = this.#now
    if (connection && (await this.#rested(idleMs + this.#everyMs)))
      this.#record(id, connection.hasEnded ? 'idle-closed' : 'idle-kept', t)
  }

  /** Undefined once the holder has stopped. */
  async #reopen(): Promise<OpenConnection | undefined> {
    while (!this.#stopped.signal.aborted) {
      const connection = await this.#open()
      if (connection) return connection
      await this.#rested(this.#everyMs)
    }
    return undefined
  }

  /** Only a second answer shows that the server keeps connections open at all. */
  async #open(): Promise<OpenConnection | undefined> {
    const connection = new OpenConnection(this.#endpoint)
    using limit = limited(2 * answerMs, this.#stopped.signal)
    const close = (): void => connection[Symbol.dispose]()
    limit.signal.addEventListener('abort', close)
    if ((await connection.ask()) === 'answered' && (await connection.ask()) === 'answered') return connection
    close()
    return undefined
  }

  /** False if the holder was stopped meanwhile. */
  #rested(ms: number): Promise<boolean> {
    return pause(ms, true, { signal: this.#stopped.signal }).catch(() => false)
  }

  #record(connection: number, outcome: ConnectionSample['outcome'], t: number): void {
    const value: ConnectionSample = { endpoint: this.#endpoint.name, connection, outcome }
    this.#recording.emit({ t, probe: connectionProbe, tookMs: rounded(this.#now - t), value })
  }

  get #now(): number {
    return now(this.#recording.clock)
  }
}
