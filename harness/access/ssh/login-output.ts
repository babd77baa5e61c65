// Separates the output of Haywire's command from what an SSH login prints, such as a noisy .bashrc or a password
// notice.
import { randomBytes } from 'node:crypto'
import { AccessError, type CommandResult } from '../../access.ts'

const mark = `haywire-begin-${randomBytes(4).toString('hex')}`

/** A shell command to run before Haywire's own. Everything printed before its marker comes from the login. */
export const endOfLoginNoise = `echo ${mark}; echo ${mark} >&2`

/** Strips the login's output. Without the marker, the login ran no shell, so its output is kept to explain why. */
export function afterLoginNoise({ stdout, stderr, ...result }: CommandResult): CommandResult {
  return { ...result, stdout: afterMark(stdout), stderr: afterMark(stderr) }
}

/** Passes on only the lines of a stream that follow the mark. */
export function linesAfterLoginNoise(onLine: (line: string) => void): (line: string) => void {
  let begun = false
  return line => {
    if (begun) onLine(line)
    else begun = line.endsWith(mark)
  }
}

/**
 * The error for a session in which sshd ran no command because the password has to be changed; otherwise undefined.
 * The words are those of `do_pwchange` in OpenSSH's session.c.
 */
export function expiredPassword(
  login: string,
  { stdout, stderr }: Pick<CommandResult, 'stdout' | 'stderr'>,
): AccessError | undefined {
  if (stdout !== '' || !/^Password change required but no TTY available\./m.test(stderr)) return undefined
  return new AccessError('question', `${login}: the password has expired, so sshd runs no command`)
}

function afterMark(text: string): string {
  const at = text.indexOf(`${mark}\n`)
  return at < 0 ? text : text.slice(at + mark.length + 1)
}
