// Finds out beforehand whether a console's encoding has the characters of a command and of its answers.
import { sayLackingCharacter } from '../../access/console/encoding.ts'
import { nodeOf } from '../../own-commands.ts'
import { goesToConsole } from '../../source.ts'
import type { Source } from '../../target/keys/source.ts'
import type { Target } from '../../target/target.ts'

/** `called` is the source's key, and `name` the machine that would get it. */
export function whyUntypable(called: string, source: Source, name: string, target: Target): string | undefined {
  const machine = nodeOf(target, name)
  if (!machine || !goesToConsole(source, target, machine)) return undefined
  const answers = Object.entries(source.answers ?? {}).flatMap(([question, text]) =>
    typeof text === 'string' ? { question, text } : [],
  )
  const why = sayLackingCharacter(source.command ?? '', answers, machine.console.encoding)
  return why && `\`${called}\` cannot be typed on ${name}, because ${why}`
}
