// The keys of a target file that define faults as the user's own commands.
import { z } from 'zod'
import { name } from '../../../target/keys/fields.ts'
import { faultEffects, type FaultEffect } from '../../../faults/custom.ts'
import { faultAction, faultProof } from '../../../faults/custom/keys.ts'
import { sourceFields } from '../../../target/keys/source.ts'

export const fault = z.strictObject({
  do: faultAction.describe('Injects the fault: a command for the victim, another source, or `manual`.'),
  prove: faultProof.optional().describe('Succeeds while the fault is in effect. Only `switchover` may omit it.'),
  undo: faultAction.optional().describe('Removes the fault. Optional for `switchover`, and with `mayEndByItself`.'),
  proveUndone: faultProof.optional().describe('Succeeds once the fault is gone. Default: `prove` answers no.'),
  effect: z
    .enum(Object.keys(faultEffects) as FaultEffect[])
    .optional()
    .describe('What the fault does to the node, which the checks take into account. Default: `degraded`.'),
  victim: name.optional().describe('The only node or device that it can hit. Default: any.'),
  timeout: sourceFields.timeout.describe('How long each command may take, and each proof is awaited. Default: 60s.'),
  mayEndByItself: z.boolean().optional().describe('`true` if the cluster may repair it before Haywire does.'),
})

export type CommandFault = z.output<typeof fault>

export interface OperationKeys {
  faults?: Record<string, CommandFault>
}
