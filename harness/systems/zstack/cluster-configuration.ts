// The configuration of management-node HA, read from a node's console and given to it.
import { createHash } from 'node:crypto'
import type { Access } from '../../access.ts'
import { parseStatus } from './parse/status.ts'
import { consoleLimitMs, printedStatus } from './printed-status.ts'

/** The configuration of management-node HA, as a node's console prints it. */
export type ClusterConfiguration = Record<string, unknown>

export async function shownBy(access: Access, node: string, signal: AbortSignal): Promise<ClusterConfiguration> {
  const { configuration } = parseStatus(await printedStatus(access, node, signal, 'zsha status-conf'), access.target)
  if (configuration === null) throw new Error(`zsha status-conf on ${node} shows no configuration`)
  return configuration
}

/** Rejects with what the console said against it. */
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

/** The same for the same settings, in whatever order they are shown. */
export function digestOf(configuration: ClusterConfiguration): string {
  const text = JSON.stringify(configuration, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  )
  return createHash('sha256').update(text).digest('hex').slice(0, 8)
}

/** The command with a file behind it that has what the command is given; the file is removed. */
export function withFile(command: string): string {
  return `file=$(mktemp) && cat > "$file" && { ${command} "$file"; code=$?; rm -f "$file"; exit $code; }`
}
