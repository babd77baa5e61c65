// Reads a peer's version, uptime and options from `xStatus SystemUnit`.
import type { ClusterNode } from '../../../cluster.ts'
import type { Expressway } from '../expectations/expectations.ts'
import { softwareVersion } from '../facts/machine.ts'
import { valuesBelow, wordIn } from '../parse/wording.ts'

/** The software version, such as X14.2.5, the seconds since the start, or an option that is `True` or `False`. */
type Field = 'Version' | 'Uptime' | 'Expressway' | 'DualNetworkInterfaces'

/** Reads one value of `xStatus SystemUnit` from a peer's console. Rejects with `Unreadable` if it has no version. */
export async function systemUnit(
  { console }: Pick<Expressway, 'console'>,
  node: ClusterNode,
  name: Field,
  signal: AbortSignal,
): Promise<string | undefined> {
  if (name === 'Version')
    return (await console.facts(node, 'xStatus SystemUnit', { softwareVersion }, signal)).softwareVersion
  const [value] = valuesBelow(await console.status(node, 'SystemUnit', signal), name)
  return value && (wordIn(value, ['True', 'False']) ?? value)
}
