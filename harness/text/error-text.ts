// What an error says: to people, and in files that outlast it.
import { AccessError } from '../access.ts'

/** Its own message alone. */
export function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

/** With what kind of trouble it was, where a node could not be reached. */
export function messageOf(error: unknown): string {
  // Of two that came one after the other at the end of a scope, neither says anything by itself.
  if (error instanceof SuppressedError) return `${messageOf(error.suppressed)}\n${messageOf(error.error)}`
  return error instanceof AccessError ? `${error.kind}: ${error.message}` : textOf(error)
}
