// Wraps a shell so that each command's output becomes evidence of the current step.
import type { Shell } from '../access.ts'
import { textOf } from '../text/error-text.ts'
import { note } from '../scenario/steps/notes.ts'
import { asEvidence, withoutSecrets } from '../text/secrets-in-text.ts'
import { short } from './ssh/connection.ts'

export function notedShell(shell: Shell, place: string): Shell {
  return {
    stream: (command, options) => shell.stream(command, options),
    async run(command, options) {
      const { name = short(withoutSecrets(command)), text: rewritten = String } = options?.evidence ?? {}
      const title = `${name} on ${place}`
      const keep = (text: () => string): void => note(title, { title, text })
      try {
        const result = await shell.run(command, options)
        keep(() => asEvidence(rewritten(result.stdout + result.stderr)) || `(no output; exit code ${result.code})`)
        return result
      } catch (error) {
        // An aborted command is no evidence.
        if (!options?.signal?.aborted) keep(() => `(${withoutSecrets(textOf(error))})`)
        throw error
      }
    },
  }
}
