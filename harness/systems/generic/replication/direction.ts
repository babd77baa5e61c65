// The rule for the direction of replication: every standby follows the primary, and the primary follows nobody.
// In a pair with two-way replication, the primary follows its standby too.

export const upstreamProbe = 'upstream'
export const directionCheck = 'standbys-follow-the-primary'

/** What a node replicates from. An `endpoint`, such as the VIP, stands for the primary. */
export type Upstream = { kind: 'none' } | { kind: 'node' | 'endpoint' | 'unknown'; name: string }

/** Replication at one moment. */
export interface Direction {
  primary: string
  /** by node, without the witnesses */
  upstreams: ReadonlyMap<string, Upstream>
  /** the target guarantees `two-way-replication` */
  isTwoWay?: boolean
}

/** What is wrong with the direction; undefined if nothing is. */
export function wrongIn(direction: Direction): string | undefined {
  const wrong = [...direction.upstreams].flatMap(([node, upstream]) => wrongAt(node, upstream, direction) ?? [])
  return wrong.length > 0 ? wrong.join('; ') : undefined
}

/** `a → b and c`, or `a → b, b → c`. */
export function sayDirection({ primary, upstreams }: Direction): string {
  const links = [...upstreams].flatMap(([to, upstream]) =>
    upstream.kind === 'none' ? [] : { from: upstream.kind === 'endpoint' ? primary : upstream.name, to },
  )
  const said = [...Map.groupBy(links, ({ from }) => from)].map(
    ([from, all]) => `${from} → ${all.map(({ to }) => to).join(' and ')}`,
  )
  return said.join(', ')
}

/** The same for one node. */
export function wrongAt(node: string, upstream: Upstream, direction: Direction): string | undefined {
  const { primary } = direction
  if (node === primary && direction.isTwoWay) return wrongReturn(upstream, direction)
  if (node === primary)
    return upstream.kind === 'none' ? undefined : `the primary ${node} replicates from ${upstream.name}`
  if (upstream.kind === 'none') return `${node} does not replicate from any node, while ${primary} is primary`
  if (upstream.kind === 'unknown')
    return (
      `${node} replicates from ${JSON.stringify(upstream.name)}, which does not identify a node ` +
      "or the primary's endpoint (if it is a node's address, add it to that node's `addresses`)"
    )
  return upstream.kind === 'endpoint' || reachesPrimary(upstream.name, direction)
    ? undefined
    : `${node} replicates from ${upstream.name}, which does not lead to the primary ${primary}`
}

/** While the standby is away, the primary may still name it, or have noticed the loss. */
function wrongReturn(upstream: Upstream, { primary, upstreams }: Direction): string | undefined {
  const standby = upstreams.keys().find(node => node !== primary)
  if (standby === undefined || (upstream.kind === 'node' && upstream.name === standby)) return undefined
  const instead = upstream.kind === 'none' ? '' : `, but from ${JSON.stringify(upstream.name)}`
  return `the primary ${primary} does not replicate from its standby ${standby}${instead}`
}

function reachesPrimary(standby: string, { primary, upstreams }: Direction): boolean {
  const passed = new Set<string>()
  let node = standby
  while (node !== primary && !passed.has(node)) {
    passed.add(node)
    const upstream = upstreams.get(node)
    if (upstream?.kind !== 'node') return upstream?.kind === 'endpoint'
    node = upstream.name
  }
  return node === primary
}
