// Sends nothing but one `echo` to a login that may be a product's console, until it has answered like a Unix shell.
import { AccessError, type CommandOptions, type Shell } from '../access.ts'

/** A console that only repeats its input does not print 42. */
const question = "sh -c 'echo haywire-$((6*7))'"
const answer = 'haywire-42'

const advice =
  'The target file has commands that need a Unix shell. If the login opens a `console`, ' +
  'write each as { command, expect: TEXT }: see docs/clusters/appliances.md'

/** `login` runs a command as it is written, on the same connection as `shell`. */
export function confirmedShell(shell: Shell, login: Shell, node: string): Shell {
  let isConfirmed = false
  async function confirm({ signal, timeoutMs = 20_000 }: CommandOptions = {}): Promise<void> {
    if (isConfirmed) return
    const { stdout } = await login.run(question, { timeoutMs, ...(signal && { signal }) }).catch((cause: unknown) => {
      // A console may refuse a session with a command, or ignore the command and wait.
      const mayBeConsole = cause instanceof AccessError && ['timeout', 'broken'].includes(cause.kind)
      throw mayBeConsole ? new AccessError(cause.kind, `${cause.message}. ${advice}`, { cause }) : cause
    })
    if (!stdout.includes(answer))
      throw new AccessError('missing', `the login of ${node} does not run \`sh\`. ${advice}`)
    isConfirmed = true
  }
  return {
    run: (command, options) => confirm(options).then(() => shell.run(command, options)),
    stream: (command, options) => confirm(options).then(() => shell.stream(command, options)),
  }
}
