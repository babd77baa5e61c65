// Keeps a command that could not find out from counting as a no, an empty list or a refusal.
import { AccessError, type CommandResult } from '../access.ts'
import { noAnswerIn, timedOut } from '../text/no-answer.ts'
import { withoutSecrets } from '../text/secrets-in-text.ts'

/** A step that ends with this error is inconclusive. */
export class Unanswered extends AccessError {
  constructor(called: string, why: string) {
    super('broken', `${called} gave no answer: ${withoutSecrets(why)}`)
  }
}

/** Returns the output, unless it says that the program is busy, has refused the login or is not installed. */
export function answered(called: string, output: string): string {
  const line = noAnswerIn(output)
  if (line !== undefined) throw new Unanswered(called, line)
  return output
}

/** The exit codes of `timeout`, of a shell that cannot run a program, and of the signals up to SIGTERM. */
const [firstOfShell, lastOfShell] = [timedOut, 143]

/** Returns a Unix command's result, unless the command could not start or was killed. */
export function completed(called: string, result: CommandResult): CommandResult {
  const { code, stderr } = result
  if (code !== null && (code < firstOfShell || code > lastOfShell)) return result
  const ended = code === null ? 'it was killed' : `it exited with ${code}`
  throw new Unanswered(called, stderr.trim() === '' ? ended : `${ended}: ${stderr.trim()}`)
}
