// Returns the raw output of `zsha status`, or of `zsha status-conf`, which adds the cluster's configuration.
import type { Access } from '../../../access.ts'

/** The timeout for zsha, which waits for unresponsive nodes and for a hung volume. */
export const consoleLimitMs = 20_000

export type StatusCommand = 'zsha status' | 'zsha status-conf'

export async function printedStatus(
  access: Access,
  node: string,
  signal: AbortSignal,
  command: StatusCommand = 'zsha status',
): Promise<string> {
  const { stdout, stderr } = await access.console(node).run(command, { signal, timeoutMs: consoleLimitMs })
  return stdout + stderr
}
