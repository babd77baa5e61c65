// How commands reach a machine. Shells and consoles are built on this interface, and SSH is one of its drivers.
import type { Duplex, Readable } from 'node:stream'

/** One running command. Writing feeds its stdin, and reading gives its stdout. */
export interface Channel extends Duplex {
  stderr: Readable
  /**
   * Gives up the command. Like its normal end, this emits `close`, whose argument is the exit code: null if a signal
   * ended the command, and undefined if the connection broke.
   */
  close(): void
}

/** A connection to one machine, opened on demand. Every driver passes `test/harness/access/transport-contract.ts`. */
export interface Transport {
  /** the user and the machine, for messages */
  readonly name: string
  /** sudo's prompt and the password to answer it with, if the login has one */
  readonly sudo?: { question: string; text: string } | undefined
  /** Starts `command`, or the login shell if it is undefined. Rejects if the signal aborts. */
  channel(command: string | undefined, options: { pty?: boolean; signal: AbortSignal }): Promise<Channel>
  /** Closes the connection, so that running commands fail as `broken`. The next channel reconnects. */
  close(): void
}
