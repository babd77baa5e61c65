// Starts and stops a noisy neighbour: a load process that consumes one of a node's resources.
import type { FaultContext, FaultKind, FaultPlan } from '../fault.ts'
import { arm, disarm, disarmByHand, onlyIfArmed } from './armed-undo.ts'
import { asRoot, goneWithPower, unlessOff } from './on-node.ts'
import { endProgram, endProgramByHand, findProcessScript, proveProgramEnded, startProgram } from './own-program.ts'
import { rootRuns, armedRuns } from './planned.ts'

export async function beginNeighbour(
  program: string,
  words: (string | number)[],
  node: string,
  context: FaultContext,
): Promise<void> {
  const { lease, deadlineMs } = context
  await asRoot(node, arm({ lease, undo: endProgram(lease), afterMs: deadlineMs }), context)
  context.armed(`the node stops the load process automatically after ${deadlineMs} ms`)
  await asRoot(node, `${onlyIfArmed(lease)}\n${startProgram(lease, program, ...words)}`, context)
}

/** For `--plan`. `does` completes "a Python program that". */
export function plannedNeighbour(node: string, does: string): Pick<FaultPlan, 'do' | 'undo'> {
  return { do: armedRuns(node, `start a Python program that ${does}`), undo: [rootRuns(node, 'kill that program')] }
}

/** Reads a file of the process in /proc; empty if it is not running. */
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

/** The part of the fault that is the same for every resource. */
export const neighbour: Pick<FaultKind, 'effect' | 'inForce' | 'heal' | 'proveHealed' | 'undo'> = {
  effect: () => 'hurt',

  async inForce(_parameters, node, context) {
    const said = await unlessOff(node, context, () => asRoot(node, findProcessScript(context.lease), context))
    if (said === 'off') return goneWithPower
    return said.trim() === ''
      ? { proven: false, why: `the load process on ${node} was killed by the kernel or something else` }
      : { proven: true, evidence: `the load process on ${node} is running` }
  },

  async heal(_parameters, node, context) {
    await unlessOff(node, context, () =>
      asRoot(node, `${endProgram(context.lease)}\n${disarm(context.lease)}`, context),
    )
  },

  proveHealed: (_parameters, node, context) =>
    proveProgramEnded(node, `the load process on ${node} has ended`, context),

  undo: (_parameters, node, lease) => `as root on ${node}: ${endProgramByHand(lease)}; ${disarmByHand(lease)}`,
}
