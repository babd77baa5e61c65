// An endpoint at one peer: its requests get their final answers, and it takes every call.
import { randomBytes } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { asEvidence } from '../../../access/secrets-in-text.ts'
import { note } from '../../../steps/notes.ts'
import { either, limited } from '../../../time/deadline.ts'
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

/** A call that has been taken, and that nobody has ended yet. */
export interface RunningCall {
  /** its Call-ID */
  id: string
  /** OPTIONS within the call: its other end answers, or who has to pass it on */
  ask(signal: AbortSignal): Promise<SipResponse>
  hangUp(signal: AbortSignal): Promise<SipResponse>
}

export interface UserAgent {
  /** for so many seconds; 0 ends the registration */
  register(expiresS: number, signal: AbortSignal): Promise<SipResponse>
  /** whether the peer lists its registration; undefined where it does not say */
  isListed(signal: AbortSignal): Promise<boolean | undefined>
  /** Calls an alias, and hangs up as soon as it has answered. */
  call(callee: string, signal: AbortSignal): Promise<SipResponse>
  /** Calls an alias, and stays on the line. Rejects where nobody takes the call. */
  dial(callee: string, signal: AbortSignal, options?: { video: boolean }): Promise<RunningCall>
  /** whether the peer serves SIP */
  ask(signal: AbortSignal): Promise<SipResponse>
  close(): void
}

/** When a request is sent again that UDP may have lost, and the longest pause between two, in ms: T1 and T2 of RFC 3261. */
const againAfterMs = 500
const againAtMostMs = 4000
/** What is said for politeness waits no longer for its answer, in ms. */
const farewellMs = 1000

/**
 * Rejects when the peer cannot be reached. What is asked later rejects with what became of the connection. `hungUp` is
 * called when the other party ends a call.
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
  /** Calls that came about: their answers may come again. */
  const taken = new Set<string>()
  const connection = await openConnection(peer, { received, lost: error => over.abort(error) }, signal)
  const speaker: Speaker = { ...identity, own: connection.own, transport: peer.transport }
  const registrationId = unique()
  let sequence = 0

  return {
    register: (expiresS, signal) => proven(registration(speaker, turn(registrationId), expiresS), signal),
    async isListed(signal) {
      const answer = await proven(lookup(speaker, turn(registrationId)), signal)
      return answer.status < 300 ? valuesOf(answer, 'contact').length > 0 : undefined
    },
    ask: signal => proven(question(speaker, turn()), signal),
    async call(callee, signal) {
      const answer = await proven(invitation(speaker, turn(), callee), signal)
      if (answer.status < 300) await hangUp(answer, signal)
      return answer
    },
    async dial(callee, signal, options) {
      const answer = await proven(invitation(speaker, turn(), callee, options), signal)
      if (answer.status >= 300) throw new Error(`no call: ${answer.status} ${answer.reason}`)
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
      // What still waits there gets no answer any more.
      over.abort(Object.assign(new Error('the connection was given up'), { code: 'ETIMEDOUT' }))
      connection.close()
    },
  }

  function turn(callId = unique()): Turn {
    sequence += 1
    return { branch: newBranch(), callId, sequence }
  }

  /** Asks again, with a proof of who this is, where the peer wants that. */
  async function proven(asked: SipRequest, signal: AbortSignal): Promise<SipResponse> {
    const answer = await request(asked, signal)
    const lacked = credentials && proof(asked, answer, credentials, unique())
    return lacked ? request(again(asked, newBranch(), (sequence += 1), lacked), signal) : answer
  }

  /** Settles with the final answer. */
  async function request(asked: SipRequest, signal: AbortSignal): Promise<SipResponse> {
    using until = either(signal, over.signal)
    until.signal.throwIfAborted()
    const transaction = transactionOf(asked)
    const heard = new AbortController()
    try {
      const answer = await new Promise<SipResponse>((resolve, reject) => {
        until.signal.addEventListener('abort', () => reject(until.signal.reason as Error), { once: true })
        waiting.set(transaction, answer => {
          // An invitation that is under way need not be sent again; what is under way otherwise may still be lost.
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
      // Somebody took a call that had been given up.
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

/** The beginning tells that it is unique, by RFC 3261. */
function newBranch(): string {
  return `z9hG4bK${unique()}`
}

function unique(): string {
  return randomBytes(8).toString('hex')
}
