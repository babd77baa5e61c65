// The schema of `faults` in a target file.
import { z } from 'zod'
import { customName, faultEffects } from '../../../faults/custom.ts'
import generalFaults from '../../../faults/index.ts'
import { command } from '../../../target/keys/fields.ts'
import { switchoverName } from './faults.ts'
import { fault } from './keys.ts'

const required = {
  prove: 'needs `prove`, a command that exits 0 while the fault is in effect',
  undo: 'needs `undo`, a command that removes the fault',
} as const

export const faultsSchema = z
  .record(
    z.string().toLowerCase(),
    z.union([fault, command.transform((written): z.output<typeof fault> => ({ do: written }))], {
      error: `must be a command, or have \`do\` and optionally an \`effect\`: ${Object.keys(faultEffects).join(', ')}`,
    }),
  )
  .superRefine((faults, context) => {
    for (const [name, commands] of Object.entries(faults)) {
      const wrong = (message: string): void => context.addIssue({ code: 'custom', path: [name], message })
      if (!customName.test(name)) wrong('must be named with lowercase words and hyphens, such as maintenance-mode')
      if (generalFaults.some(kind => kind.name === name)) wrong('is the name of a built-in fault; choose another')
      if (name === switchoverName) continue
      for (const key of ['prove', 'undo'] as const) if (commands[key] === undefined) wrong(required[key])
    }
  })
