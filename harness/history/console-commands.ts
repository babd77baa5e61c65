// Console commands that change something, as the history tells them: when each was entered, and when it returned.
import { textOf } from '../text/error-text.ts'
import type { Access, Shell } from '../access.ts'
import type { HistoryWriter } from './history.ts'

/** What the operations of the harness itself are called in a history. */
export const commandOperation = { client: 'console', f: 'command' }

/** The same access, but these commands of its consoles are told, without what they are given: that may be secret. */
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
        // What a command that failed has done all the same, nobody knows.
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
