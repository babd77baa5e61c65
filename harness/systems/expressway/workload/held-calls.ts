// Holds a call through each peer across the faults, and records whether the peer releases it once it has ended.
import { setTimeout as pause } from 'node:timers/promises'
import type { Access } from '../../../access.ts'
import type { Held } from '../../../workload/held.ts'
import { eventually, NotObserved } from '../../../time/eventually.ts'
import { callName, noStuckCalls, type CallFate } from '../checks/no-stuck-calls.ts'
import { ExpresswayConsole } from '../access/console.ts'
import { LongCall } from './long-call.ts'
import type { ExpresswayTarget } from '../target.ts'
import { sipOf } from '../access/peer-trust.ts'

/** Often enough to renew the caller's registration. */
const pollEveryMs = 10_000
/** A SIP proxy may keep an ended transaction for 64 × T1, which is 32 s (RFC 3261, 17.2.2). */
const releasedWithin = '40s'

export function heldCalls(target: ExpresswayTarget, access: Pick<Access, 'console'>): Held[] {
  const sip = sipOf(target)
  const console = new ExpresswayConsole(access)
  return sip ? target.nodes.map(node => new HeldCall(node.name, new LongCall(node, sip), console)) : []
}

class HeldCall implements Held {
  readonly name = callName
  readonly checks = [noStuckCalls.name]
  readonly node: string
  readonly #call: LongCall
  readonly #console: ExpresswayConsole
  readonly #letGo = new AbortController()
  /** settles when the call has ended or is let go: true if it ended */
  #ended: Promise<boolean> | undefined

  constructor(node: string, call: LongCall, console: ExpresswayConsole) {
    this.node = node
    this.#call = call
    this.#console = console
  }

  async take(signal: AbortSignal): Promise<Pick<CallFate, 'listed'>> {
    await this.#call.look(signal)
    this.#ended = this.#keepUp()
    return { listed: await this.#isListed(signal) }
  }

  async revisit(signal: AbortSignal): Promise<CallFate> {
    this.#letGo.abort()
    if (!this.#ended) throw new Error('no call had begun')
    const wentOn = !(await this.#ended) && (await this.#sample()) === 'goes on'
    await this.#call.leave()
    const confirmed = this.#call.endConfirmed
    const listed = confirmed ? await this.#staysListed(signal) : await this.#isListed(signal)
    return { wentOn, confirmed, listed }
  }

  async release(): Promise<void> {
    this.#letGo.abort()
    await this.#ended
    await this.#call.leave()
  }

  async #keepUp(): Promise<boolean> {
    const { signal } = this.#letGo
    while (await pause(pollEveryMs, true, { signal }).catch(() => false))
      if ((await this.#sample()) === 'over') return true
    return false
  }

  /** A sample has its own timeout. It must not be aborted, because it would then report that the call continues. */
  async #sample(): Promise<string | undefined> {
    const sample = await this.#call.look(new AbortController().signal).catch(() => undefined)
    return sample?.state
  }

  async #staysListed(signal: AbortSignal): Promise<boolean> {
    try {
      await eventually(
        `${this.node} no longer lists the call`,
        async until => {
          const value = await this.#isListed(until)
          return { value, satisfied: !value, observed: value ? 'it is listed' : 'it is gone' }
        },
        { within: releasedWithin, every: '500ms', signal },
      )
      return false
    } catch (error) {
      if (error instanceof NotObserved && !error.unseen) return true
      throw error
    }
  }

  #isListed(signal: AbortSignal): Promise<boolean> {
    return this.#console.lists(this.node, 'Calls', this.#call.alias, signal)
  }
}
