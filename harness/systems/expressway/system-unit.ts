// What a peer's machine says of itself: `xStatus SystemUnit`.
import type { ClusterNode } from '../../cluster.ts'
import type { Expressway } from './expectations.ts'
import type { XStatus } from './parse/xstatus.ts'

/** Of its software, such as X14.2.5; or the seconds since it started. */
type Said = 'Version' | 'Uptime'

/** Reads one value of `xStatus SystemUnit` from a peer's console. */
export async function systemUnit(
  { console }: Pick<Expressway, 'console'>,
  node: ClusterNode,
  name: Said,
  signal: AbortSignal,
): Promise<string | undefined> {
  return valueIn(await console.status(node, 'SystemUnit', signal), name)
}

/** Wherever it is in there: the version is part of `Software`. */
function valueIn(status: XStatus, wanted: Said): string | undefined {
  return Object.entries(status)
    .map(([name, value]) =>
      typeof value === 'string' ? (name === wanted ? value : undefined) : valueIn(value, wanted),
    )
    .find(value => value !== undefined)
}
