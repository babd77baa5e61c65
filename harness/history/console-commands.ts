// Records in the history when each state-changing console command was entered and when it returned.
import { textOf } from '../text/error-text.ts'
import type { Access, Shell } from '../access.ts'
import type { HistoryWriter } from './history.ts'

/** How these commands are labelled in a history. */
export const commandOperation = { client: 'console', f: 'command' }

/** Wraps `access` so that these console commands are recorded. Their arguments are omitted, as they may be secret. */
export function tellingCommands(access: Access, history: HistoryWriter, commands: readonly string[]): Access {
  let id = 0
  const telling = (node: string, shell: Shell): Shell => ({
    stream: (command, options) => shell.stream(command, options),
    async run(command, options) {
      const known = commands.find(name => command === name || command.startsWith(`${name} `))
      if (known === undefined) return shell.run(command, options)
      id += 1
      const op = { type: 'op' as const, id, ...commandOperation, node, value: known }
      history.append({ ...op, phase: 'invoke' })
      try {
        const result = await shell.run(command, options)
        const done = result.code === null || result.code === 0
        // A failed command may still have had an effect, so its result is indeterminate.
        history.append({ ...op, ...(done ? { phase: 'ok' } : { phase: 'info', error: `exit code ${result.code}` }) })
        return result
      } catch (error) {
        history.append({ ...op, phase: 'info', error: textOf(error) })
        throw error
      }
    },
  })
  return { ...access, console: node => telling(node, access.console(node)) }
}
