// Limits how long a command may run, and names the command if it times out.
import { AccessError, type CommandOptions } from '../access.ts'
import { sayMs } from '../time/duration.ts'
import { short } from './ssh/connection.ts'
import type { Transport } from './transport.ts'
import { limited } from '../time/deadline.ts'

/** The default timeout of a command, so that nothing waits forever for a node that hangs. */
const defaultLimitMs = 60_000

export async function inTime<T>(
  connection: Transport,
  command: string,
  { timeoutMs = defaultLimitMs, signal }: CommandOptions,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  using limit = limited(timeoutMs, signal)
  try {
    return await work(limit.signal)
  } catch (error) {
    if (!limit.expired || error !== limit.signal.reason) throw error
    throw new AccessError(
      'timeout',
      `${connection.name}: ${JSON.stringify(short(command))} did not finish within ${sayMs(timeoutMs)}`,
    )
  }
}
