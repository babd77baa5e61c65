// Fills the peers with calls until they refuse more, and ends all of them again.
import { randomBytes } from 'node:crypto'
import { limited } from '../../../time/deadline.ts'
import { CallRefused, type RunningCall, type UserAgent } from '../access/sip/user-agent.ts'
import type { ExpresswayTarget, SipAccess } from '../target.ts'
import { agentAt, expiresS } from './sip-endpoints.ts'

/** The timeout of a SIP transaction (RFC 3261, 17.1). No document gives a time for thousands of calls. */
const answerLimitMs = 32_000
/** Early enough that a call which takes its whole timeout leaves the caller registered. */
const renewAfterMs = expiresS * 1000 - answerLimitMs

interface Load {
  /** Stop once a peer has accepted more calls than this. */
  most: number
  video: boolean
}

interface Filled {
  taken: number
  /** why the peer accepted no more calls */
  refusal: string
}

/** A SIP endpoint that calls itself. */
interface Caller {
  alias: string
  agent: UserAgent
  calls: RunningCall[]
}

/** Fills one peer after the other, keeping the earlier calls. Rejects if a request gets no response. */
export async function fillWithCalls(
  peers: readonly Pick<ExpresswayTarget['nodes'][number], 'name' | 'addresses'>[],
  sip: SipAccess,
  load: Load,
  signal: AbortSignal,
): Promise<Filled[]> {
  const tag = randomBytes(4).toString('hex')
  const callers: Caller[] = []
  const filled: Filled[] = []
  try {
    for (const { name, addresses } of peers) {
      const alias = `${sip.prefix}-many-${name}-${tag}`
      using limit = limited(answerLimitMs, signal)
      const agent = await agentAt(addresses[sip.network] ?? '', sip, { alias, tag }, limit.signal, () => undefined)
      const caller: Caller = { alias, agent, calls: [] }
      callers.push(caller)
      const refusal = await callUntilRefused(caller, load, signal)
      filled.push({ taken: caller.calls.length, refusal })
    }
    return filled
  } finally {
    await Promise.all(callers.map(leave))
  }
}

async function callUntilRefused(
  { alias, agent, calls }: Caller,
  { most, video }: Load,
  signal: AbortSignal,
): Promise<string> {
  let registeredAt = -Infinity
  while (calls.length <= most) {
    using limit = limited(answerLimitMs, signal)
    try {
      if (performance.now() - registeredAt > renewAfterMs) {
        registeredAt = performance.now()
        await agent.register(expiresS, limit.signal)
      }
      calls.push(await agent.dial(alias, limit.signal, { video }))
    } catch (error) {
      if (error instanceof CallRefused) return error.message
      throw error
    }
  }
  return 'which exceeded the capacity'
}

/** Gives up on a peer that leaves a request unanswered. */
async function leave({ agent, calls }: Caller): Promise<void> {
  try {
    for (const call of calls) {
      using limit = limited(answerLimitMs)
      await call.hangUp(limit.signal)
    }
    using limit = limited(answerLimitMs)
    await agent.register(0, limit.signal)
  } catch {
    // The peer's own timers end the remaining calls and the registration.
  } finally {
    agent.close()
  }
}
