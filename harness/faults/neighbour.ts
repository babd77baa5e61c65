// A process of ours that takes something of a node, as a neighbour would: begun, ended, and proven to have ended.
import type { FaultContext, FaultKind } from '../fault.ts'
import { arm, disarm, disarmByHand, onlyIfArmed } from './armed-undo.ts'
import { asRoot, goneWithPower, unlessOff } from './on-node.ts'
import { endProgram, endProgramByHand, findProcessScript, proveProgramEnded, startProgram } from './own-program.ts'

export async function beginNeighbour(
  program: string,
  words: (string | number)[],
  node: string,
  context: FaultContext,
): Promise<void> {
  const { lease, deadlineMs } = context
  await asRoot(node, arm({ lease, undo: endProgram(lease), afterMs: deadlineMs }), context)
  context.armed(`the node ends the neighbour by itself after ${deadlineMs} ms`)
  await asRoot(node, `${onlyIfArmed(lease)}\n${startProgram(lease, program, ...words)}`, context)
}

/** What the kernel says of its process, in a file of /proc; nothing where it does not run. */
export function ofNeighbour(
  file: string,
  node: string,
  context: Pick<FaultContext, 'access' | 'signal' | 'lease'>,
): Promise<string> {
  return asRoot(
    node,
    `pid=$(${findProcessScript(context.lease)}); cat /proc/\${pid:-none}/${file} 2>/dev/null || :`,
    context,
  )
}

/** The part of a fault's kind that is the same, whatever the neighbour takes. */
export const neighbour: Pick<FaultKind, 'effect' | 'inForce' | 'heal' | 'proveHealed' | 'undo'> = {
  effect: () => 'hurt',

  async inForce(_parameters, node, context) {
    const said = await unlessOff(node, context, () => asRoot(node, findProcessScript(context.lease), context))
    if (said === 'off') return goneWithPower
    return said.trim() === ''
      ? { proven: false, why: `our neighbour on ${node} was ended by somebody else, or by the kernel` }
      : { proven: true, evidence: `our neighbour on ${node} is at work` }
  },

  async heal(_parameters, node, context) {
    await unlessOff(node, context, () =>
      asRoot(node, `${endProgram(context.lease)}\n${disarm(context.lease)}`, context),
    )
  },

  proveHealed: (_parameters, node, context) => proveProgramEnded(node, `our neighbour on ${node} has ended`, context),

  undo: (_parameters, node, lease) => `as root on ${node}: ${endProgramByHand(lease)}; ${disarmByHand(lease)}`,
}
