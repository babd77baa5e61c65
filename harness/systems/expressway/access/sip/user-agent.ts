// A SIP user agent connected to one peer. It waits for final responses to its requests, and accepts every call.
import { randomBytes } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { asEvidence } from '../../../../text/secrets-in-text.ts'
import { note } from '../../../../scenario/steps/notes.ts'
import { either, limited } from '../../../../time/deadline.ts'
import { openConnection, type PeerPort } from './connection.ts'
import {
  acknowledgement,
  again,
  answerTo,
  cancellation,
  invitation,
  lookup,
  question,
  registration,
  transactionOf,
  within,
  type Speaker,
  type Turn,
} from './dialogue.ts'
import { proof, type Credentials } from './digest.ts'
import {
  parameterIn,
  valueOf,
  valuesOf,
  written,
  type SipMessage,
  type SipRequest,
  type SipResponse,
} from './message.ts'

/** A call that was accepted and has not ended. */
export interface RunningCall {
  /** its Call-ID */
  id: string
  /** sends OPTIONS within the call; the other end or a proxy answers */
  ask(signal: AbortSignal): Promise<SipResponse>
  hangUp(signal: AbortSignal): Promise<SipResponse>
}

/** A call got a final response other than success. */
export class CallRefused extends Error {}

export interface UserAgent {
  /** registers for `expiresS` seconds; 0 unregisters */
  register(expiresS: number, signal: AbortSignal): Promise<SipResponse>
  /** whether the peer lists the registration; undefined if it does not say */
  isListed(signal: AbortSignal): Promise<boolean | undefined>
  /** Calls an alias, and hangs up as soon as it has answered. */
  call(callee: string, signal: AbortSignal): Promise<SipResponse>
  /** Calls an alias and stays in the call. Rejects if the call is not accepted. */
  dial(callee: string, signal: AbortSignal, options?: { video: boolean }): Promise<RunningCall>
  /** whether the peer serves SIP */
  ask(signal: AbortSignal): Promise<SipResponse>
  close(): void
}

/** The first and the longest retransmission interval over UDP, in ms: T1 and T2 of RFC 3261. */
const againAfterMs = 500
const againAtMostMs = 4000
/** The timeout for a courtesy BYE, in ms. */
const farewellMs = 1000

/**
 * Connects to a peer, and rejects if it is unreachable. If the connection is lost later, requests reject with that
 * error. `hungUp` is called when the other party ends a call.
 */
export async function openUserAgent(
  identity: Pick<Speaker, 'alias' | 'domain' | 'tag'>,
  peer: PeerPort,
  credentials: Credentials | undefined,
  signal: AbortSignal,
  hungUp: (callId: string) => void = () => undefined,
): Promise<UserAgent> {
  const over = new AbortController()
  const waiting = new Map<string, (answer: SipResponse) => void>()
  /** Connected calls, whose responses may be retransmitted. */
  const taken = new Set<string>()
  const connection = await openConnection(peer, { received, lost: error => over.abort(error) }, signal)
  const speaker: Speaker = { ...identity, own: connection.own, transport: peer.transport }
  const registrationId = unique()
  let sequence = 0

  return {
    register: (expiresS, signal) => authenticated(registration(speaker, turn(registrationId), expiresS), signal),
    async isListed(signal) {
      const answer = await authenticated(lookup(speaker, turn(registrationId)), signal)
      return answer.status < 300 ? valuesOf(answer, 'contact').length > 0 : undefined
    },
    ask: signal => authenticated(question(speaker, turn()), signal),
    async call(callee, signal) {
      const answer = await authenticated(invitation(speaker, turn(), callee), signal)
      if (answer.status < 300) await hangUp(answer, signal)
      return answer
    },
    async dial(callee, signal, options) {
      const answer = await authenticated(invitation(speaker, turn(), callee, options), signal)
      if (answer.status >= 300) throw new CallRefused(`the call failed: ${answer.status} ${answer.reason}`)
      taken.add(callOf(answer))
      let said = 0
      const say = (method: 'OPTIONS' | 'BYE', signal: AbortSignal) =>
        request(within(speaker, answer, method, newBranch(), (said += 1)), signal)
      return {
        id: valueOf(answer, 'call-id') ?? '',
        ask: signal => say('OPTIONS', signal),
        hangUp: signal => say('BYE', signal),
      }
    },
    close() {
      // Pending requests will get no response.
      over.abort(Object.assign(new Error('the connection was abandoned'), { code: 'ETIMEDOUT' }))
      connection.close()
    },
  }

  function turn(callId = unique()): Turn {
    sequence += 1
    return { branch: newBranch(), callId, sequence }
  }

  /** Sends a request, and repeats it with credentials if the peer asks for them. */
  async function authenticated(asked: SipRequest, signal: AbortSignal): Promise<SipResponse> {
    const answer = await request(asked, signal)
    const lacked = credentials && proof(asked, answer, credentials, unique())
    return lacked ? request(again(asked, newBranch(), (sequence += 1), lacked), signal) : answer
  }

  /** Resolves with the final response. */
  async function request(asked: SipRequest, signal: AbortSignal): Promise<SipResponse> {
    using until = either(signal, over.signal)
    until.signal.throwIfAborted()
    const transaction = transactionOf(asked)
    const heard = new AbortController()
    try {
      const answer = await new Promise<SipResponse>((resolve, reject) => {
        until.signal.addEventListener('abort', () => reject(until.signal.reason as Error), { once: true })
        waiting.set(transaction, answer => {
          // A provisional response stops retransmission only for an INVITE. Other requests repeat until the final one.
          if (answer.status >= 200 || asked.method === 'INVITE') heard.abort()
          if (answer.status >= 200) resolve(answer)
        })
        connection.send(asked)
        if (peer.transport === 'udp') void sendAgain(asked, heard.signal)
      })
      const title = `${asked.method} ${asked.uri} at ${peer.host}`
      note(title, { title, text: () => asEvidence(written(answer)) })
      return answer
    } catch (error) {
      if (asked.method === 'INVITE') connection.send(cancellation(asked))
      throw error
    } finally {
      heard.abort()
      waiting.delete(transaction)
    }
  }

  async function sendAgain(asked: SipRequest, heard: AbortSignal): Promise<void> {
    for (let afterMs = againAfterMs; ; afterMs = Math.min(2 * afterMs, againAtMostMs)) {
      await pause(afterMs, undefined, { signal: heard }).catch(() => undefined)
      if (heard.aborted) return
      connection.send(asked)
    }
  }

  function received(message: SipMessage): void {
    if ('method' in message) {
      if (message.method === 'BYE') hungUp(valueOf(message, 'call-id') ?? '')
      const answer = answerTo(speaker, message)
      if (answer) connection.send(answer)
      return
    }
    const transaction = transactionOf(message)
    const listener = waiting.get(transaction)
    if (transaction.endsWith(' INVITE') && message.status >= 200) {
      connection.send(acknowledgement(speaker, message, newBranch()))
      // The callee accepted a call that was already abandoned.
      if (!listener && message.status < 300 && !taken.has(callOf(message))) void sayGoodbye(message)
    }
    listener?.(message)
  }

  function hangUp(answer: SipResponse, signal: AbortSignal): Promise<SipResponse> {
    taken.add(callOf(answer))
    return request(within(speaker, answer, 'BYE', newBranch(), 1), signal)
  }

  async function sayGoodbye(answer: SipResponse): Promise<void> {
    using limit = limited(farewellMs)
    await hangUp(answer, limit.signal).catch(() => undefined)
  }
}

function callOf(answer: SipResponse): string {
  return `${valueOf(answer, 'call-id')} ${parameterIn(valueOf(answer, 'to') ?? '', 'tag')}`
}

/** The prefix marks the branch as unique (RFC 3261). */
function newBranch(): string {
  return `z9hG4bK${unique()}`
}

function unique(): string {
  return randomBytes(8).toString('hex')
}
