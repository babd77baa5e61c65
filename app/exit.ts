// The error that ends a command with an exit code and a message.
import { exitCodes, type ExitCode } from '../harness/exit-codes.ts'
import { messageOf } from '../harness/text/error-text.ts'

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

/** Throws an ExitError as it is, and any other error as a failed precondition. */
export function asUnfit(cause: unknown): never {
  throw cause instanceof ExitError ? cause : new ExitError(exitCodes.unfit, messageOf(cause), { cause })
}
