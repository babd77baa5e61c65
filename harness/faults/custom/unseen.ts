// Keeps the `undo` of a user's fault from running if the fault was never proven, and nothing is seen to have changed.
import type { FaultContext, Proof } from '../../fault.ts'
import { readBeforeUndo } from '../own-change.ts'
import type { Aimed } from './parameters.ts'
import { readingOf, untilItHolds } from './run.ts'

/** The leases whose effect this process has already waited for in vain. */
const awaited = new Set<string>()

export async function untilShown(aimed: Aimed<FaultContext>): Promise<Proof> {
  const proof = await untilItHolds('prove', aimed)
  if (!proof.proven) awaited.add(aimed.context.lease)
  return proof
}

/** If `do` was refused because the name of a rule is in use, `undo` would delete the user's own rule. */
export async function isUnseen(aimed: Aimed<FaultContext>): Promise<boolean> {
  const { fault, context } = aimed
  const { undo, proveUndone } = fault.commands
  if (!context.unproven || undo === undefined || proveUndone === undefined) return false
  // A command may take effect after it has failed.
  const mayYetChange = !awaited.delete(context.lease)
  const waiting = { lagMs: fault.timeoutMs, signal: context.signal, mayYetChange }
  const { reading } = await readBeforeUndo(async () => ({ reading: await readingOf(aimed) }), waiting)
  return reading === 'as before'
}
