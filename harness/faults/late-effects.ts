// An interrupted fault may still take effect. Its undo must come after that, or the node stays down.
import type { FaultContext } from '../fault.ts'
import { actionLimitMs, lacksShell, shellOn } from '../own-commands.ts'
import { stillRuns, untilEnded } from '../running-actions.ts'

interface LateEffect {
  /** the machine on which the fault ran a command, if it did */
  commandOn: string | undefined
  /** the longest wait for that command */
  timeoutMs?: number | undefined
  /** waits for an effect that comes after the command has ended */
  untilShown?: () => Promise<unknown>
}

/**
 * Runs an undo, which for an interrupted fault first waits. Neither a command that hangs nor a node that is unreachable
 * may prevent the undo. But a command that still runs may yet take effect, so the heal then fails.
 */
export async function afterLateEffect<Result>(
  { commandOn: node, timeoutMs = actionLimitMs, untilShown }: LateEffect,
  { access, signal, lease, unproven }: FaultContext,
  undo: () => Promise<Result>,
): Promise<Result> {
  if (unproven !== 'interrupted') return undo()
  const exitsZero = async (script: string, limitMs?: number): Promise<boolean> =>
    node !== undefined &&
    !lacksShell(access.target, node) &&
    (await shellOn(access, node).run(script, { signal, timeoutMs: limitMs })).code === 0
  const hasEnded = await exitsZero(untilEnded('action', lease), timeoutMs).catch(() => false)
  signal.throwIfAborted()
  await untilShown?.()
  const outlasts = !hasEnded && (await exitsZero(stillRuns('action', lease)).catch(() => false))
  const result = await undo()
  if (!outlasts) return result
  throw new Error(
    `its command has outlasted its timeout on ${node}, and may take effect after the undo. ` +
      `Wait until the process with the argument haywire-action-${lease} has ended, and run \`haywire heal\``,
  )
}
