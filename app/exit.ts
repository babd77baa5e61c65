// The error that ends a command with an exit code and a message.
import type { ExitCode } from '../harness/exit-codes.ts'

export { exitCodes, gravest, type ExitCode } from '../harness/exit-codes.ts'

/** The message goes to stderr unchanged, so it should say what was expected, what was observed and what to do next. */
export class ExitError extends Error {
  override name = 'ExitError'
  readonly code: ExitCode

  constructor(code: ExitCode, message: string, options?: ErrorOptions) {
    super(message, options)
    this.code = code
  }
}
