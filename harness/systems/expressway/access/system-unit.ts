// Reads a peer's version, uptime and options from `xStatus SystemUnit`.
import type { ClusterNode } from '../../../cluster.ts'
import type { Expressway } from '../expectations/expectations.ts'
import type { XStatus } from '../parse/xstatus.ts'

/** The software version, such as X14.2.5, the seconds since the start, or an option that is `True` or `False`. */
type Field = 'Version' | 'Uptime' | 'Expressway' | 'DualNetworkInterfaces'

/** Reads one value of `xStatus SystemUnit` from a peer's console. */
export async function systemUnit(
  { console }: Pick<Expressway, 'console'>,
  node: ClusterNode,
  name: Field,
  signal: AbortSignal,
): Promise<string | undefined> {
  return valueIn(await console.status(node, 'SystemUnit', signal), name)
}

/** Searches nested blocks, because the version is inside `Software`. */
function valueIn(status: XStatus, wanted: Field): string | undefined {
  return Object.entries(status)
    .map(([name, value]) =>
      typeof value === 'string' ? (name === wanted ? value : undefined) : valueIn(value, wanted),
    )
    .find(value => value !== undefined)
}
