// What `target check` and `target new` try of the target's own faults. They never run `do` or `undo`.
import type { Access } from '../../../access.ts'
import { whyNotReady, type CustomFault } from '../../../faults/custom.ts'
import { askNodes } from '../on-nodes.ts'
import type { GenericTarget } from '../target.ts'
import { switchover, switchoverName, targetFault, targetFaultVictim } from './faults.ts'

/** Rejects if a command has a syntax error, or if the proofs could not tell whether the fault is in effect. */
export async function tryFault(name: string, access: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  const node = targetFaultVictim(name, access) ?? (await primaryOf(access, signal))
  const fault = name === switchoverName ? switchover(node, node, access) : targetFault(name, node, access)
  const why = await whyNotReady(fault.parameters as CustomFault, node, { access, signal })
  if (why !== undefined) throw new Error(why)
  return `no shell command has a syntax error, and its proof fails on ${node}, as it must before the fault`
}

/** In a cluster without roles, the first node. */
async function primaryOf(access: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  const { nodes, onNodes } = access.target
  const primary =
    onNodes.holds === undefined ? nodes[0]?.name : (await askNodes(access, signal)).find(([, { holds }]) => holds)?.[0]
  if (primary === undefined) throw new Error('it runs on the primary, but `onNodes.isPrimary` names no node')
  return primary
}
