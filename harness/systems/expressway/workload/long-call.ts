// A continuous call through one peer. No failure of another peer may drop it.
import { randomBytes } from 'node:crypto'
import { limited } from '../../../time/deadline.ts'
import { wireWord } from '../../../endpoints/wire-error.ts'
import { agentAt, expiresS } from './sip-endpoints.ts'
import type { RunningCall, UserAgent } from '../access/sip/user-agent.ts'
import type { ExpresswayTarget, SipAccess } from '../target.ts'

export interface LongCallSample {
  state: 'begun' | 'goes on' | 'over'
  /** how the end of the call was detected */
  by?: string
}

/** UDP may lose a message, which is retransmitted after 0.5, 1 and 2 s. */
const limitMs = 5000
const farewellMs = 1000
/** Peers end a call that is not refreshed for half an hour, so it is hung up and redialled before then. */
const longestMs = 900_000

const noSuchCall = 481
/** Statuses from a peer that no longer knows the call or cannot find its other end. */
const isOver = new Set([404, 408, 480, noSuchCall])

interface Line {
  agent: UserAgent
  call: RunningCall
  begun: number
}

/** A SIP endpoint that registers with a single peer and calls itself there. */
export class LongCall {
  readonly #host: string
  readonly #sip: SipAccess
  readonly #endpoint: { alias: string; tag: string }
  readonly #hungUp = new Set<string>()
  #line: Line | undefined
  #endConfirmed: boolean | undefined

  constructor({ name, addresses }: ExpresswayTarget['nodes'][number], sip: SipAccess) {
    const tag = randomBytes(4).toString('hex')
    this.#host = addresses[sip.network] ?? ''
    this.#sip = sip
    this.#endpoint = { alias: `${sip.prefix}-line-${name}-${tag}`, tag }
  }

  /** The name under which the peer lists the call. */
  get alias(): string {
    return this.#endpoint.alias
  }

  /** Whether the peer knows that each call is over: it accepted the hang-up, or said that there is no such call. */
  get endConfirmed(): boolean {
    return this.#endConfirmed === true
  }

  /** Checks the call. If it has ended, the next sample redials. Rejects while the peer does not serve. */
  async look(signal: AbortSignal): Promise<LongCallSample> {
    if (this.#line && performance.now() - this.#line.begun > longestMs) await this.leave()
    const line = this.#line
    using limit = limited(limitMs, signal)
    if (!line) {
      this.#line = await this.#begin(limit.signal)
      return { state: 'begun' }
    }
    const by = await this.#endOf(line, limit.signal)
    // The caller hangs up after it aborts.
    if (by === undefined || signal.aborted) return { state: 'goes on' }
    await this.leave()
    return { state: 'over', by }
  }

  /** Hangs up, and ends the registration. */
  async leave(): Promise<void> {
    const line = this.#line
    this.#line = undefined
    if (!line) return
    using limit = limited(farewellMs)
    const answer = await line.call.hangUp(limit.signal).catch(() => undefined)
    const confirmed = answer !== undefined && (answer.status < 300 || answer.status === noSuchCall)
    this.#endConfirmed = confirmed && this.#endConfirmed !== false
    await line.agent.register(0, limit.signal).catch(() => undefined)
    line.agent.close()
  }

  /** Why the call ended; undefined while it continues. Rejects if the response is inconclusive. */
  async #endOf({ agent, call }: Line, signal: AbortSignal): Promise<string | undefined> {
    const answer = await call.ask(signal).catch((error: unknown) => wireWord(error))
    if (this.#hungUp.has(call.id)) return 'BYE'
    if (typeof answer === 'string') return answer
    const { status, reason } = answer
    if (isOver.has(status)) return `${status} ${reason}`
    if (status >= 300) throw new Error(`in-call OPTIONS failed: ${status} ${reason}`)
    await agent.register(expiresS, signal)
    return undefined
  }

  async #begin(signal: AbortSignal): Promise<Line> {
    const agent = await agentAt(this.#host, this.#sip, this.#endpoint, signal, callId => this.#hungUp.add(callId))
    try {
      const { status, reason } = await agent.register(expiresS, signal)
      if (status >= 300) throw new Error(`not registered: ${status} ${reason}`)
      return { agent, call: await agent.dial(this.#endpoint.alias, signal), begun: performance.now() }
    } catch (error) {
      agent.close()
      throw error
    }
  }
}
