// Removes a partition and proves that it is gone, whichever tool created it.
import type { FaultContext, Proof } from '../../../fault.ts'
import { disarm, whetherArmed } from '../../armed-undo.ts'
import { asRoot, goneWithPower, unlessOff } from '../../on-node.ts'
import { passing } from './passing.ts'
import type { Plan } from './survey.ts'

/** `end`: shell commands that remove whatever exists of the partition. */
export async function takeAway(end: string, node: string, context: FaultContext): Promise<void> {
  await unlessOff(node, context, () => asRoot(node, `(${end}) || exit 1\n${disarm(context.lease)}`, context))
}

/**
 * Proves that the partition and its timer are gone, and that the peers answer again. `whetherThere`: shell commands
 * that print `there` while the partition exists.
 */
export async function goneAndPassing(
  whetherThere: string,
  { answering }: Plan,
  node: string,
  context: FaultContext,
): Promise<Proof> {
  const state = await unlessOff(node, context, () =>
    asRoot(node, `(${whetherThere}) || exit 1\n${whetherArmed(context.lease)}`, context),
  )
  if (state === 'off') return goneWithPower
  if (/^there$/m.test(state)) return { proven: false, why: `${node} still has the partition ${context.lease}` }
  if (/^armed$/m.test(state)) return { proven: false, why: `the undo on ${node} is still armed` }
  return passing('the partition and its timer are gone', answering, node, context)
}
