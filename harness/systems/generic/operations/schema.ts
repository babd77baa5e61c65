// The schema of `faults` in a target file.
import { z } from 'zod'
import { customName, faultEffects } from '../../../faults/custom.ts'
import generalFaults from '../../../faults/index.ts'
import { command, mistakeIf, type Mistake } from '../../../target/keys/fields.ts'
import { switchoverName } from './faults.ts'
import { fault, type CommandFault } from './keys.ts'
import { machinesOf, type Target } from '../../../target/target.ts'
import { anyPeer, taskOf } from '../../../faults/custom/parameters.ts'

/** One fault, wherever it is written. */
export const ownFault = fault.superRefine((defined, context) => {
  for (const message of missingIn(defined)) context.addIssue({ code: 'custom', message })
})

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
      if (name !== switchoverName) missingIn(commands).forEach(wrong)
      else if (taskOf(commands.undo) && !commands.proveUndone) wrong('needs `proveUndone`, because its undo is manual')
    }
  })

export function unknownMachinesIn(defined: CommandFault, target: Target): Mistake[] {
  const names = machinesOf(target).map(({ name }) => name)
  const unless = (known: string[], name: string | undefined, path: string[]): Mistake[] =>
    mistakeIf(name !== undefined && !known.includes(name), path, `must be one of ${known.join(', ')}`)
  return [
    ...unless(names, defined.victim, ['victim']),
    ...Object.entries(defined).flatMap(([key, step]) =>
      typeof step === 'object' ? unless([...names, anyPeer], step.on, [key, 'on']) : [],
    ),
  ]
}

function* missingIn({ prove, undo, mayEndByItself }: CommandFault): Generator<string> {
  if (!prove) yield 'needs `prove`, a command that exits 0 while the fault is in effect'
  if (!undo && !mayEndByItself) yield 'needs `undo`, a command that removes the fault'
}
