// Asks each HTTP endpoint once more, to see whether its `expect` may hold on the wrong value.
import type { Access } from '../../access.ts'
import { redactorFor } from '../../access/secrets.ts'
import type { Calibration } from '../../history/schema/machine-samples.ts'
import { readSource } from '../../source.ts'
import { ambiguityIn } from '../../sources/ambiguity.ts'
import { isOnEachNode, nodesWith } from './endpoint.ts'
import type { GenericTarget } from './target.ts'

/** An endpoint that does not answer has no note: that is reported elsewhere. */
export async function endpointAmbiguities(access: Access<GenericTarget>, signal: AbortSignal): Promise<Calibration[]> {
  const { target } = access
  const notes = Object.entries(target.doors).map(async ([name, endpoint]) => {
    if (!('url' in endpoint) || !endpoint.url.startsWith('http') || typeof endpoint.expect !== 'string') return []
    const [key, source] = [
      `endpoints.${name}`,
      { ...endpoint, expect: [endpoint.expect], acceptStatus: endpoint.serves },
    ]
    const [node] = isOnEachNode(endpoint) ? nodesWith(endpoint, target.nodes) : []
    const read = await readSource(source, { access, node, called: key, signal }).catch(() => undefined)
    const ambiguity = read?.answer && ambiguityIn(source, read.output, { node }, redactorFor(target))
    return ambiguity ? { key, runs: 0, cpuMs: 0, tookMs: 0, ambiguity } : []
  })
  return (await Promise.all(notes)).flat()
}
