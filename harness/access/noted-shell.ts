// A shell whose answers are evidence of the step that asks.
import type { Shell } from '../access.ts'
import { textOf } from '../text/error-text.ts'
import { note } from '../steps/notes.ts'
import { asEvidence, withoutSecrets } from './secrets-in-text.ts'
import { short } from './ssh.ts'

export function notedShell(shell: Shell, place: string): Shell {
  return {
    stream: (command, options) => shell.stream(command, options),
    async run(command, options) {
      const title = `${short(withoutSecrets(command))} on ${place}`
      const keep = (text: () => string): void => note(title, { title, text })
      try {
        const result = await shell.run(command, options)
        keep(() => asEvidence(result.stdout + result.stderr) || `(it printed nothing, and ended with ${result.code})`)
        return result
      } catch (error) {
        // Who stopped asking has learned nothing.
        if (!options?.signal?.aborted) keep(() => `(${withoutSecrets(textOf(error))})`)
        throw error
      }
    },
  }
}
