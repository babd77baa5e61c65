// A call that goes on through one peer all the time. Nothing that becomes of the other peers may end it.
import { randomBytes } from 'node:crypto'
import { limited } from '../../time/deadline.ts'
import { wireWord } from '../../endpoints/wire-error.ts'
import { agentAt, expiresS } from './sip-endpoints.ts'
import type { RunningCall, UserAgent } from './sip/user-agent.ts'
import type { ExpresswayTarget, SipAccess } from './target.ts'

export interface LongCallSample {
  state: 'begun' | 'goes on' | 'over'
  /** how it was seen to be over */
  by?: string
}

/** UDP may lose a message, which is sent again after 0.5, 1 and 2 s. */
const limitMs = 5000
const farewellMs = 1000
/** Peers end a call of which they hear no refresh for half an hour: it is hung up and dialled anew before. */
const longestMs = 900_000

const noSuchCall = 481
/** Answers of a peer that knows nothing of the call any more, or does not find its other end. */
const isOver = new Set([404, 408, 480, noSuchCall])

interface Line {
  agent: UserAgent
  call: RunningCall
  begun: number
}

/** An endpoint that is registered with one peer only, and has called itself there. */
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

  /** By this name the peer lists the call. */
  get alias(): string {
    return this.#endpoint.alias
  }

  /** Whether the peer knows that each call is over: it accepted the hang-up, or said that there is no such call. */
  get endConfirmed(): boolean {
    return this.#endConfirmed === true
  }

  /** Whether it goes on; one that does not is begun anew with the next look. Rejects while the peer serves nobody. */
  async look(signal: AbortSignal): Promise<LongCallSample> {
    if (this.#line && performance.now() - this.#line.begun > longestMs) await this.leave()
    const line = this.#line
    using limit = limited(limitMs, signal)
    if (!line) {
      this.#line = await this.#begin(limit.signal)
      return { state: 'begun' }
    }
    const by = await this.#endOf(line, limit.signal)
    // Whoever stops looking leaves.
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

  /** Undefined while the call goes on. Rejects where the answer does not say. */
  async #endOf({ agent, call }: Line, signal: AbortSignal): Promise<string | undefined> {
    const answer = await call.ask(signal).catch((error: unknown) => wireWord(error))
    if (this.#hungUp.has(call.id)) return 'BYE'
    if (typeof answer === 'string') return answer
    const { status, reason } = answer
    if (isOver.has(status)) return `${status} ${reason}`
    if (status >= 300) throw new Error(`within the call: ${status} ${reason}`)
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
