// A BMC or a cloud carries out an order after Haywire was interrupted. After the heal, it would leave the node off.
import type { Power } from '../../access.ts'
import type { FaultContext } from '../../fault.ts'
import { offWithin } from '../../leases/limits.ts'
import { powerOf } from '../../target/target.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { proofOf } from '../on-node.ts'

/** Waits as long as the proof would have, because the order may never have been sent. */
export async function untilCarriedOut(power: Power, node: string, context: FaultContext): Promise<void> {
  const { driver = 'engine' } = powerOf(context.access.target, node) ?? {}
  if (context.unproven !== 'interrupted' || driver === 'engine' || driver === 'manual') return
  const observe = async (signal: AbortSignal): Promise<PollResult<string>> => {
    const value = await power.status(signal)
    return { value, satisfied: value === 'off', observed: `power is ${value}` }
  }
  await proofOf(eventually(`${node} is off`, observe, { within: offWithin, every: '500ms', signal: context.signal }))
}
