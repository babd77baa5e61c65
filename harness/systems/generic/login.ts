// A client's login, by the commands of the target file.
import type { Held } from '../../workload/held.ts'
import { heldLogin } from '../../workload/held-login.ts'
import { sayEnded, type CommandExit } from '../../host/commands.ts'
import { required } from './records.ts'
import { runAsClient, type ClientSettings } from './client-command.ts'
import { displayed } from '../../text/displayed-text.ts'
import { UserPattern } from '../../text/user-pattern.ts'

const limitMs = 10_000

/** None if the file has no `logIn`. */
export function heldLogins(target: ClientSettings): Held[] {
  const { logIn, useLogin = '', loginEnded, logOut } = target.onThisHost
  if (logIn === undefined) return []
  let token: string | undefined
  const run = (command: string, signal?: AbortSignal): Promise<CommandExit> =>
    runAsClient(target, command, { env: { HAYWIRE_LOGIN: token ?? '' }, limitMs, ...(signal && { signal }) })
  // What the commands print may hold the token, which must stay out of the history.
  const masked = (text: string): string => (token ? text.replaceAll(token, '$HAYWIRE_LOGIN') : text)
  const said = (ended: CommandExit): string =>
    sayEnded({ ...ended, stdout: masked(ended.stdout), printed: masked(ended.printed) })
  return [
    heldLogin({
      async open(signal) {
        token = required('logIn', await run(logIn, signal)).stdout.trim()
        return {}
      },
      async use(signal) {
        const ended = await run(useLogin, signal)
        if (ended.cutShort !== undefined) throw new Error(`\`useLogin\`: ${ended.cutShort}`)
        if (ended.code === 0) return { state: 'works', observed: 'exit code 0' }
        const hasEnded = loginEnded !== undefined && new UserPattern(loginEnded, 'm').test(displayed(ended.printed))
        return { state: hasEnded ? 'ended' : 'broken', observed: said(ended) }
      },
      async close() {
        if (logOut !== undefined && token !== undefined) await run(logOut)
      },
    }),
  ]
}
