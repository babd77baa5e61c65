// Stops logging in to a BMC that has refused the first login, because many lock the account or block the client.
import type { SecretRef } from '../../target/target.ts'
import { withTrial } from '../password-trial.ts'
import { readSecret } from '../secrets.ts'

/** Each BMC has its own accounts, so one that refuses or is dead does not affect the others. */
export async function withBmcTrial<T>(
  { address, username, password }: { address: string; username: string; password: SecretRef },
  ask: () => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  const credentials = { account: `BMC ${username}@${address}`, place: address, password: readSecret(password) }
  return withTrial(credentials, turn => turn().then(ask), signal)
}
