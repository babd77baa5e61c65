// What `target check` and `target new` try of the target's own faults. They never run `do` or `undo`.
import type { Access } from '../../../access.ts'
import { whyNotReady, type CustomFault } from '../../../faults/custom.ts'
import { askNodes } from '../on-nodes.ts'
import type { GenericTarget } from '../target.ts'
import { switchover, switchoverName, targetFault } from './faults.ts'

/** Rejects if a command has a syntax error, or if the proofs could not tell whether the fault is in effect. */
export async function tryFault(name: string, access: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  const words = await askNodes(access, signal)
  const primary = words.find(([, { holds }]) => holds)?.[0]
  if (primary === undefined) throw new Error('it runs on the primary, but `onNodes.isPrimary` names no node')
  const fault = name === switchoverName ? switchover(primary, primary, access) : targetFault(name, primary, access)
  const why = await whyNotReady(fault.parameters as CustomFault, primary, { access, signal })
  if (why !== undefined) throw new Error(why)
  return `its commands have no syntax errors, and its proof fails on ${primary}, as it must before the fault`
}
