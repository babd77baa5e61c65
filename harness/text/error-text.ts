// Turns any thrown value into text for the console and for stored files.
import { AccessError } from '../access.ts'

/** The error's message only. */
export function textOf(error: unknown): string {
  // Node.js says only "The operation was aborted", and keeps the signal's reason as the cause.
  if (error instanceof Error && error.name === 'AbortError' && error.cause !== undefined) return textOf(error.cause)
  return error instanceof Error ? error.message : String(error)
}

/** The error's message, prefixed with its kind if it is an `AccessError`. */
export function messageOf(error: unknown): string {
  // A SuppressedError (a second error while leaving a `using` scope) has no useful message of its own.
  if (error instanceof SuppressedError) return `${messageOf(error.suppressed)}\n${messageOf(error.error)}`
  return error instanceof AccessError ? `${error.kind}: ${error.message}` : textOf(error)
}
