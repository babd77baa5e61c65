// Injects and undoes a user's fault that has no undo timer: by a console, a URL, a page, this host or a person.
import { isUnanswered } from '../../running-actions.ts'
import type { FaultContext } from '../../fault.ts'
import { afterLateEffect } from '../late-effects.ts'
import { isAttended, NotAttested } from '../../person.ts'
import { withVariables } from '../../text/variables.ts'
import { limited } from '../../time/deadline.ts'
import { askUntilSeen } from '../../by-hand.ts'
import { machineFor, taskOf, variablesFor, type Aimed } from './parameters.ts'
import { act, observe, until, untilItHolds, type ProofField } from './run.ts'
import { isUnseen, untilShown } from './unseen.ts'
import { undoNotNeeded } from '../../leases/journal.ts'
import { longForm, timeoutOf } from '../../source.ts'

/** The proof may need the very machine that the fault has cut off, and must not hold up the undo. */
const glanceMs = 10_000

export async function injectUnarmed(aimed: Aimed<FaultContext>): Promise<void> {
  const { fault, context } = aimed
  const task = taskFor('inject', aimed)
  if (task !== undefined) {
    await askUntilSeen(task, signal => holds('prove', aimed, signal), context.signal)
    return context.doneByHand?.()
  }
  await act('inject', aimed).catch((error: unknown) => {
    // Such a command may take its own session down. The proof decides whether it has worked.
    if (!isUnanswered(error) || !['off', 'cut-off'].includes(fault.effect)) throw error
  })
}

export function healUnarmed(aimed: Aimed<FaultContext>): Promise<string | void> {
  const { fault, node, context } = aimed
  const { inject } = fault.commands
  if (taskOf(inject) !== undefined) return undo(aimed)
  const late = {
    commandOn: longForm(inject).command === undefined ? undefined : machineFor(inject, fault, node),
    timeoutMs: timeoutOf(inject) ?? fault.timeoutMs,
    untilShown: () => untilShown(aimed),
  }
  return afterLateEffect(late, context, () => undo(aimed))
}

async function undo(aimed: Aimed<FaultContext>): Promise<string | void> {
  const { context } = aimed
  const task = taskFor('undo', aimed)
  if (task !== undefined) return undoByHand(task, aimed)
  if (await isUnseen(aimed)) return undoNotNeeded
  // Days later, someone may have undone it.
  if (context.mayBeLate && !context.unproven && (await isGone(aimed))) return
  await act('undo', aimed).catch(async (error: unknown) => {
    if (!(await isGone(aimed))) throw error
  })
}

async function undoByHand(task: string, aimed: Aimed<FaultContext>): Promise<void> {
  const { unproven, signal } = aimed.context
  if (isAttended()) {
    // If the fault was never proven, the person may have pulled the wrong cable, so only an answer ends the task.
    const isDone = unproven ? undefined : (over: AbortSignal) => holds('proveUndone', aimed, over)
    return askUntilSeen(task, isDone, signal).catch(async (error: unknown) => {
      if (!(error instanceof NotAttested) || unproven || !(await isGone(aimed))) throw error
    })
  }
  // The guardian and `haywire heal` have printed the task.
  const proof = await untilItHolds('proveUndone', aimed)
  if (!proof.proven) throw new Error(`a person has to undo it; ${proof.why}`)
}

function taskFor(field: 'inject' | 'undo', { fault, node, context }: Aimed): string | undefined {
  const task = taskOf(fault.commands[field])
  return task && withVariables(task, variablesFor(fault, node, context.access.target))
}

async function isGone(aimed: Aimed): Promise<boolean> {
  using limit = limited(glanceMs, aimed.context.signal)
  return await holds('proveUndone', aimed, limit.signal).catch(() => false)
}

async function holds(field: ProofField, aimed: Aimed, signal: AbortSignal): Promise<boolean> {
  return (await observe(field, until(signal, aimed))).satisfied
}
