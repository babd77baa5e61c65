// Makes commands for `sh` work if the login shell is fish, tcsh or zsh, or prints something when it starts.
import { quote, type Shell } from '../../access.ts'
import { afterLoginNoise, endOfLoginNoise, linesAfterLoginNoise } from './login-output.ts'
import { withEnvAsInput } from '../../user-environment.ts'

/**
 * A command line that every common shell reads alike, and that runs `script` in `sh`. Between single quotes, tcsh
 * takes no line break or `!`, and fish interprets backslashes. So `printf` restores each special character.
 */
export function forAnyShell(script: string): string {
  const plain = script.replaceAll(/[\n\r'"`$\\%!]|^-/g, sign => `\\${sign.charCodeAt(0).toString(8).padStart(3, '0')}`)
  return `exec sh -c ${quote(`eval "$(printf "${plain}")"`)}`
}

/** zsh is among them because it does not split an unquoted variable into words. */
const notPosix = /(?:fish|csh|zsh)[^/]*$/

/** Asks once which shell the login has. A quiet POSIX shell, or a login that is no shell, gets commands unchanged. */
export function withAnyLoginShell(shell: Shell): Shell {
  let known: { quiet: boolean; posix: boolean } | undefined
  const adapted = async (command: string, options: Parameters<Shell['run']>[1]): Promise<string | undefined> => {
    if (!known) {
      const { stdout, stderr } = await shell.run('echo haywire-shell "$SHELL"', options)
      const found = /haywire-shell (\/\S*)$/m.exec(stdout)
      known = { quiet: !found || (found.index === 0 && stderr === ''), posix: !notPosix.test(found?.[1] ?? '') }
    }
    if (known.quiet && known.posix) return undefined
    const marked = `${endOfLoginNoise}\n${command}`
    return known.posix ? marked : forAnyShell(marked)
  }
  return {
    async run(asked, given = {}) {
      const [command, options] = withEnvAsInput(asked, given)
      const { stdin: _stdin, answer, answers, ...limits } = options
      const changed = answer || answers?.length ? undefined : await adapted(command, limits)
      return changed === undefined ? shell.run(command, options) : afterLoginNoise(await shell.run(changed, options))
    },
    async stream(command, { onLine, signal }) {
      const changed = await adapted(command, { signal })
      return shell.stream(changed ?? command, { onLine: changed ? linesAfterLoginNoise(onLine) : onLine, signal })
    },
  }
}
