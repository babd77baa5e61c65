// Powers a machine on or off through its controller, and trusts only the state that it reads back. Some controllers
// accept a command and do nothing; others refuse one because the state is already reached.
import { z } from 'zod'
import { AccessError, type Power, type PowerState } from '../../access.ts'
import { longestMs, sayMs, tooLong } from '../../time/duration.ts'
import { eventually, NotObserved, type PollResult } from '../../time/eventually.ts'

export type MachineState = PowerState | 'switching on' | 'switching off'

/** The controller answers, but with neither on nor off, as a cloud does while a machine stops. */
export class UnknownPowerState extends AccessError {
  constructor(message: string) {
    super('broken', message)
  }
}

export interface Controller {
  /** its name in error messages: `the BMC of node-1 at 192.0.2.11` */
  called: string
  state(signal: AbortSignal): Promise<MachineState>
  /** Resolves with the controller's answer, or rejects with an AccessError if it refuses. */
  order(wanted: PowerState, signal: AbortSignal): Promise<string>
}

/** How long a controller may take to report the new state. One server took 46 s to report that it was on. */
export const usualSettleMs = 90_000

/** The schema of this setting in a target file. */
export const settleMs = z.int().positive().max(longestMs, tooLong).default(usualSettleMs).meta({
  writtenAs: 'timeout',
  unit: 'ms',
  description: 'How long a machine may take to reach the requested power state.',
})

export function switchedBy({ called, state, order }: Controller, settleMs: number): Power {
  async function switchTo(wanted: PowerState, signal: AbortSignal): Promise<void> {
    let answer: string | undefined
    let seen = 'unknown'
    let trouble: string | undefined

    async function reached(signal: AbortSignal): Promise<boolean> {
      const now = await state(signal)
      seen = now
      if (now === wanted) return true
      // A power-on command is refused or lost while the machine is still powering off.
      if (answer !== undefined || (wanted === 'on' && now === 'switching off')) return false
      try {
        answer = await order(wanted, signal)
      } catch (error) {
        // The refusal is harmless if the machine is already changing to the wanted state.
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
        // An error caused by the end of the wait adds no information.
        if (signal.aborted) throw error
        trouble = (error as Error).message
        seen = `unknown (${trouble})`
        // Some controllers stop responding briefly after each command. Rethrow, so that an unanswered one is retried.
        if (answer !== undefined || (error instanceof AccessError && error.kind === 'timeout')) throw error
        if (error instanceof UnknownPowerState) throw error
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
            `${called} did not accept the command to switch it ${wanted} within ${sayMs(settleMs)}: ` +
              (trouble ?? `its power is ${seen}`),
            { cause },
          )
        : new AccessError(
            'broken',
            `${called} was told to switch it ${wanted} and answered ${answer}, ` +
              `but ${sayMs(settleMs)} later its power is ${seen}`,
            { cause },
          )
    })
    if (refusal !== undefined) throw refusal
  }

  return {
    // A machine that is still powering off counts as on, as it may still write.
    status: async signal => ((await state(signal)) === 'off' ? 'off' : 'on'),
    on: signal => switchTo('on', signal),
    off: signal => switchTo('off', signal),
  }
}
