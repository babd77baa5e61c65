// Removes a partition and proves that it is gone, whichever tool created it.
import type { FaultContext, Proof, FaultPlan } from '../../../fault.ts'
import { disarm, whetherArmed } from '../../armed-undo.ts'
import { asRoot, goneWithPower, unlessOff } from '../../on-node.ts'
import { passing } from './passing.ts'
import type { Plan } from './survey.ts'
import { rootRuns, armedRuns } from '../../planned.ts'

/** `end`: shell commands that remove whatever exists of the partition. */
export async function takeAway(end: string, node: string, context: FaultContext): Promise<void> {
  await unlessOff(node, context, () => asRoot(node, `(${end}) || exit 1\n${disarm(context.lease)}`, context))
}

/** For `--plan`: the scripts of a fault that installs rules, and proves them by their counters. */
export function plannedRules(node: string, scripts: Record<'begin' | 'counters' | 'end', string>): FaultPlan {
  return {
    do: armedRuns(node, scripts.begin),
    proof: [`send test packets between ${node} and its peers`, rootRuns(node, scripts.counters)],
    undo: [rootRuns(node, scripts.end)],
    undoProof: ['the rules and the timer are gone, and the peers answer pings as before'],
  }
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
