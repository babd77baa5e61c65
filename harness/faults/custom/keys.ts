// The schemas of what a user's fault runs: sources, which may name another machine, and tasks for a person.
import { z } from 'zod'
import { command, mistakeIf, name, type Mistake } from '../../target/keys/fields.ts'
import { sourceFields, sourceMistakes } from '../../target/keys/source.ts'
import type { FaultSource, FaultStep } from './parameters.ts'
import { uncompared } from '../../target/keys/exact-read.ts'

const fields = {
  ...sourceFields,
  on: name.optional().describe('Where `command` runs: a node, a device, or `peer`. Default: the victim.'),
}

const manual = z
  .string()
  .refine(text => text.trim() !== '', 'must say what to do')
  .optional()
  .meta({ textKind: 'prose', description: 'What a person is asked to do.' })

const proof = z.strictObject(fields).superRefine((written, context) => {
  report(written, context)
  for (const [path, message] of uncompared(written)) context.addIssue({ code: 'custom', path, message })
})

export const faultProof: z.ZodType<FaultStep> = z.union([command, proof], {
  error: 'must be a command, or have `command`, `clientCommand`, `url` or `page`: a proof is always measured',
})

export const faultAction: z.ZodType<FaultStep> = z.union(
  [command, z.strictObject({ ...fields, manual }).superRefine(report)],
  { error: 'must be a command, or have `command`, `clientCommand`, `url`, `page` or `manual`' },
)

function report(written: FaultSource, context: z.RefinementCtx): void {
  for (const [path, message] of mistakesIn(written)) context.addIssue({ code: 'custom', path, message })
}

function mistakesIn({ manual: task, ...source }: FaultSource): Mistake[] {
  if (JSON.stringify([task, source]).includes('HAYWIRE_PRIMARY'))
    return [[[], 'cannot use $HAYWIRE_PRIMARY, which may change during a fault; $HAYWIRE_NODE is the victim']]
  if (task !== undefined) return Object.keys(source).map(key => [[key], 'does not apply to `manual`'])
  return [
    ...sourceMistakes(source, variable => /^HAYWIRE_CANDIDATE(?:_ADDRESS)?$/.test(variable)),
    ...mistakeIf(source.on && !source.command, ['on'], 'applies only to a `command`'),
  ]
}
