// The probe that runs `isPrimary` and `healthCheck` on each node every few seconds.
import { sampleEvery } from '../../probes/sampling.ts'
import type { SlowProbe } from '../system.ts'
import { wordProbe } from './checks/readings.ts'
import { askNode } from './on-nodes.ts'
import type { DescribedTarget } from './target.ts'

/** In ms. The commands start processes on a node, so they run rarely enough to add no real load. */
const periodMs = 2000

export function slowProbes({
  nodes,
  onNodes: { holds, whole: healthCheck },
}: DescribedTarget): SlowProbe<DescribedTarget>[] {
  if ((holds ?? healthCheck) === undefined) return []
  return nodes.map(({ name }) => ({
    probe: wordProbe,
    node: name,
    awaited: true,
    start: ({ access, looking: sampling }) =>
      sampleEvery(periodMs, { probe: wordProbe, node: name }, signal => askNode(access, name, signal), sampling),
  }))
}
