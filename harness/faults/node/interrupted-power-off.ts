// A BMC or a cloud carries out an order after Haywire was interrupted. After the heal, it would leave the node off.
import type { Power } from '../../access.ts'
import type { FaultContext } from '../../fault.ts'
import { powerOf } from '../../target/target.ts'
import { proveOff } from '../on-node.ts'

/** Waits as long as the proof would have, because the order may never have been sent. */
export async function untilCarriedOut(power: Power, node: string, context: FaultContext): Promise<void> {
  const { driver = 'engine' } = powerOf(context.access.target, node) ?? {}
  if (context.unproven !== 'interrupted' || driver === 'engine' || driver === 'manual') return
  await proveOff(power, node, context.signal)
}
