// Gives a user's command its variables and the node's locale, without putting a value on a command line.
import { quote, type CommandOptions } from './access.ts'

/** Undoes the `LC_ALL=C` of Haywire's root shell. A login without a profile may have no LANG. */
export const nodeLocale =
  'unset LC_ALL; [ -n "$LANG" ] || for haywire_file in /etc/locale.conf /etc/default/locale; do ' +
  'if [ -r $haywire_file ]; then . $haywire_file; export LANG; fi; done'

/** In a sidecar, `sh` and `bash` then have the node's files, and `/bin/sh` still has those of the sidecar. */
const nodeFiles = 'PATH=${HAYWIRE_USER_SHELLS:+$HAYWIRE_USER_SHELLS:}$PATH'

/** One line for `sh`. It contains the values, so send it only as input. */
export function exporting(env: Record<string, string>): string {
  const exports = Object.entries(env).map(
    ([name, value]) => `export ${name}=${quote(value).replaceAll('\n', `'"\${haywire_break%.}"'`)}`,
  )
  const hasBreaks = Object.values(env).some(value => value.includes('\n'))
  return [nodeLocale, ...(hasBreaks ? ['haywire_break=$(echo; echo .)'] : []), ...exports, nodeFiles].join('; ')
}

/** The same call for a session of its own, which gets `userEnv` as the first line of its input. */
export function withEnvAsInput(command: string, { userEnv, ...options }: CommandOptions): [string, CommandOptions] {
  if (userEnv === undefined) return [command, options]
  return [
    `IFS= read -r haywire_env || exit 125; eval "$haywire_env"\n${command}`,
    { ...options, stdin: `${exporting(userEnv)}\n${options.stdin ?? ''}` },
  ]
}
