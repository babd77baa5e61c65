// Where a product's web UI is and how to log in to it, for the pages that a user's steps open.
import type { SecretRef } from '../../target/target.ts'

export interface WebUi {
  /** with `NODE` as the host if each node has its own */
  url: string
  username: string
  password: SecretRef
  ca?: SecretRef | undefined
  /** the name in its certificate, as a source writes it */
  serverName?: string | undefined
  /** the wordings that each part of the login form may have */
  labels: Record<'username' | 'password' | 'send', readonly string[]>
}
