// Recognizes the error messages of a command line that has no exit codes, or none that tell an error from a "no".
import { complaint, consoleDenial, failureWords, rejection } from '../../text/word-lists.ts'
import { UserPattern } from '../../text/user-pattern.ts'

/** Earlier releases ignored that key on a generic node, so a file may have it by mistake. */
export const ifUnixShell = 'If the node has only a Unix shell, remove its `console`'

/** Further down, such words are more likely the content of a log or a table. */
const firstLines = 4

/** The line that says that the command did not run. `own` is the pattern of the target file. */
export function rejectionIn(output: string, own?: string): string | undefined {
  const declared = own === undefined ? undefined : new UserPattern(own)
  return linesOf(output).find(
    (line, index) => declared?.test(line) || (index < firstLines && (rejection.test(line) || consoleDenial.test(line))),
  )
}

/** The lines that say that the command ran and failed. */
export function complaintIn(output: string): string | undefined {
  const lines = linesOf(output).filter(line => complaint.test(line))
  return lines.length > 0 ? lines.join('\n') : undefined
}

/** Whether a short message has words of a failure anywhere. That is too little to fail, but enough to type no more. */
export function hintsAtFailure(output: string): boolean {
  return linesOf(output).length <= firstLines && failureWords.test(output)
}

export function linesOf(output: string): string[] {
  return output.split('\n').flatMap(line => line.trim() || [])
}
