// The keys of a target file that define faults as the user's own commands.
import { z } from 'zod'
import { command } from '../../../target/keys/fields.ts'
import { faultEffects, type FaultEffect } from '../../../faults/custom.ts'

export const fault = z.strictObject({
  do: command.describe('Injects the fault. It runs on the node, as root.'),
  prove: command.optional().describe('Exits 0 while the fault is in effect. Only `switchover` may omit it.'),
  undo: command.optional().describe('Removes the fault. Only `switchover` may omit it.'),
  proveUndone: command.optional().describe('Exits 0 once `undo` has taken effect.'),
  effect: z
    .enum(Object.keys(faultEffects) as FaultEffect[])
    .optional()
    .describe('What the fault does to the node, which the checks take into account. Default: `degraded`.'),
})

export type CommandFault = z.output<typeof fault>

export interface OperationKeys {
  faults?: Record<string, CommandFault>
}
