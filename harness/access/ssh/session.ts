// What both SSH clients provide once they have logged in: the built-in one, and OpenSSH's.
import type { SshAccess } from '../../target/target.ts'
import type { Answer } from '../console/answers.ts'
import type { Channel } from '../transport.ts'

export interface AnsweringLogin extends SshAccess {
  /** for what the login asks besides the password, such as to accept its terms */
  answers?: Answer[]
}

export interface Login {
  /** Starts `command`, or the login shell if it is undefined. Never rejects. */
  start(command: string | undefined, pty: boolean): Promise<Opened>
  close(): void
  /** resolves when the connection has ended */
  closed: Promise<void>
}

export type Opened =
  | { channel: Channel }
  | {
      /** has a `reason` if the node refused the channel */ error: Error
      /** the peer no longer knows this connection */ nobodyThere: boolean
    }

/** 500 columns: an interactive console must not wrap its tables. */
export const terminal = { cols: 500, rows: 100, term: 'dumb' }
