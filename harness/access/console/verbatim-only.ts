// Keeps Haywire's scripts away from a login that is no Unix shell, where any line of them might be a valid command.
import { AccessError, type Shell } from '../../access.ts'

export function verbatimOnly(login: Pick<Shell, 'run'>, node: string): Shell {
  const refuse = (why: string): Promise<never> => Promise.reject(new AccessError('missing', `${node} ${why}`))
  const noShell = 'has no Unix shell, and takes only commands that are written for it'
  return {
    run(command, options) {
      if (!options?.verbatim || (options.stdin ?? options.userEnv) !== undefined) return refuse(noShell)
      // A tab would complete a word, and others edit the line.
      if (/[^\P{Cc}\n]/u.test(command)) return refuse('takes no command that has a tab or a control character')
      return login.run(command, options)
    },
    stream: () => refuse(noShell),
  }
}
