// Switches a machine through its controller, and believes the state that it reads back, not the answer: some
// controllers say yes and do nothing, others refuse because it is done already.
import { z } from 'zod'
import { AccessError, type Power, type PowerState } from '../../access.ts'
import { longestMs, sayMs, tooLong } from '../../time/duration.ts'
import { eventually, NotObserved, type PollResult } from '../../time/eventually.ts'

export type MachineState = PowerState | 'switching on' | 'switching off'

export interface Controller {
  /** what messages call it: `the BMC of node-1 at 192.0.2.11` */
  called: string
  state(signal: AbortSignal): Promise<MachineState>
  /** resolves with what it answered, and rejects with an AccessError where it refused */
  order(wanted: PowerState, signal: AbortSignal): Promise<string>
}

/** How long a machine may take until its controller says the new state: one server took 46 s to be on. In ms. */
export const usualSettleMs = 90_000

/** The same as a target file may have it. */
export const settleMs = z.int().positive().max(longestMs, tooLong).default(usualSettleMs)

export function switchedBy({ called, state, order }: Controller, settleMs: number): Power {
  async function switchTo(wanted: PowerState, signal: AbortSignal): Promise<void> {
    let answer: string | undefined
    let seen = 'unknown'
    let trouble: string | undefined

    async function reached(signal: AbortSignal): Promise<boolean> {
      const now = await state(signal)
      seen = now
      if (now === wanted) return true
      // An order to switch on is refused or lost while the machine is still going off.
      if (answer !== undefined || (wanted === 'on' && now === 'switching off')) return false
      try {
        answer = await order(wanted, signal)
      } catch (error) {
        // Refused, perhaps because somebody else was quicker.
        const since = await state(signal).catch(() => now)
        if (since !== wanted && since !== `switching ${wanted}`) throw error
        answer = (error as Error).message
      }
      return false
    }

    const observe = async (signal: AbortSignal): Promise<PollResult<unknown>> => {
      try {
        return { value: undefined, satisfied: await reached(signal), observed: seen }
      } catch (error) {
        // What the end of the wait broke off says nothing new.
        if (signal.aborted) throw error
        trouble = (error as Error).message
        seen = `unknown (${trouble})`
        // Some controllers are silent for a moment after each order: the next one is sent again if it had no answer.
        if (answer !== undefined || (error instanceof AccessError && error.kind === 'timeout')) throw error
        return { value: error, satisfied: true, observed: seen }
      }
    }

    const { value: refusal } = await eventually(`${called} switches it ${wanted}`, observe, {
      within: `${settleMs}ms`,
      every: '500ms',
      signal,
    }).catch((cause: unknown) => {
      if (!(cause instanceof NotObserved)) throw cause
      throw answer === undefined
        ? new AccessError(
            'timeout',
            `${called} took no order to switch it ${wanted} within ${sayMs(settleMs)}: ${trouble ?? `its power is ${seen}`}`,
            { cause },
          )
        : new AccessError(
            'broken',
            `${called} was told to switch it ${wanted} and answered ${answer}, but ${sayMs(settleMs)} later its power is ${seen}`,
            { cause },
          )
    })
    if (refusal !== undefined) throw refusal
  }

  return {
    // Only a machine that is off is off: one on its way there may still write.
    status: async signal => ((await state(signal)) === 'off' ? 'off' : 'on'),
    on: signal => switchTo('on', signal),
    off: signal => switchTo('off', signal),
  }
}
