// Asks each HTTP endpoint once more before the first fault, to see whether its `expect` may hold on the wrong value.
import type { Access } from '../../access.ts'
import { readSource } from '../../source.ts'
import type { Source } from '../../target/keys/source.ts'
import type { TargetNode } from '../../target/target.ts'
import { isOnEachNode, nodesWith } from './endpoint.ts'
import type { GenericTarget } from './target.ts'

/** An endpoint that does not answer is reported elsewhere. Of one on each node, only the primary's may answer. */
export async function endpointAmbiguities(access: Access<GenericTarget>, signal: AbortSignal): Promise<string[]> {
  const problems = textEndpointsOf(access.target).map(async ({ called, source, nodes }) => {
    const reads = nodes.map(node => readSource(source, { access, node, called, signal }).catch(() => undefined))
    const ambiguous = (await Promise.all(reads)).find(read => read?.isAmbiguous)
    return ambiguous ? `\`${called}\` ${ambiguous.problem}` : []
  })
  return (await Promise.all(problems)).flat()
}

export function textEndpointsOf({
  doors,
  nodes,
}: GenericTarget): { called: string; source: Source; nodes: (TargetNode | undefined)[] }[] {
  return Object.entries(doors).flatMap(([name, endpoint]) => {
    if (!('url' in endpoint) || !endpoint.url.startsWith('http') || typeof endpoint.expect !== 'string') return []
    return {
      called: `endpoints.${name}`,
      source: { ...endpoint, expect: [endpoint.expect], acceptStatus: endpoint.serves },
      nodes: isOnEachNode(endpoint) ? nodesWith(endpoint, nodes) : [undefined],
    }
  })
}
