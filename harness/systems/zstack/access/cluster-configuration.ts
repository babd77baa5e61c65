// Reads and imports the configuration of management-node HA through a node's console.
import { createHash } from 'node:crypto'
import type { Access } from '../../../access.ts'
import { Unreadable } from '../../../unreadable.ts'
import { readFacts } from '../../shared/facts/read-facts.ts'
import { configurationFact } from '../facts/configuration.ts'
import { consoleLimitMs, statusOrigin } from './printed-status.ts'

/** The configuration of management-node HA, as a node's console prints it. */
export type ClusterConfiguration = Record<string, unknown>

export async function shownBy(access: Access, node: string, signal: AbortSignal): Promise<ClusterConfiguration> {
  const origin = statusOrigin({ access, node, signal }, 'zsha status-conf')
  const { configuration } = await readFacts({ configuration: configurationFact }, origin)
  if (configuration === null) throw new Unreadable(`zsha status-conf on ${node} shows no configuration`)
  return configuration
}

/** Runs `zsha import-config`. Rejects with the command's output if it fails. */
export async function importing(
  access: Access,
  node: string,
  configuration: ClusterConfiguration,
  signal: AbortSignal,
): Promise<void> {
  const { code, stdout, stderr } = await access.console(node).run(withFile('zsha import-config'), {
    signal,
    timeoutMs: consoleLimitMs,
    stdin: JSON.stringify(configuration, undefined, 2),
  })
  if (code !== 0) throw new Error(`zsha import-config on ${node}: ${(stderr || stdout).trim()}`)
}

/** A digest of the settings that does not depend on their order. */
export function digestOf(configuration: ClusterConfiguration): string {
  const text = JSON.stringify(configuration, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  )
  return createHash('sha256').update(text).digest('hex').slice(0, 8)
}

/** Wraps a command so that its standard input is passed as a temporary file, in its last argument. */
export function withFile(command: string): string {
  return `file=$(mktemp) && cat > "$file" && { ${command} "$file"; code=$?; rm -f "$file"; exit $code; }`
}
