// Says what was tested: which version, and whether it was simulated, real software in containers, or real machines.
import { message } from '../harness/message.ts'
import type { History, RunEvent } from '../harness/history/history.ts'

export type ClusterKind = 'simulator' | 'twin' | 'containers' | 'real'

/** `twin` is set for every cluster that Haywire starts, but a cluster folder runs real software, not a simulation. */
export function clusterKindOf({
  twin,
  twinOf,
  simulator,
  system,
}: Pick<RunEvent['target'], 'twin' | 'twinOf' | 'simulator' | 'system'>): ClusterKind {
  if (simulator) return 'simulator'
  if (!twin) return 'real'
  return system === 'described' && twinOf === undefined ? 'containers' : 'twin'
}

export function productVersionsIn(events: History): string[] {
  return [...new Set(events.flatMap(event => (event.type === 'scenario' && event.productVersions) || []))]
}

const places: Record<ClusterKind, string> = {
  simulator: 'on a simulator. The real product was not tested.',
  twin: 'on a twin, simulated in containers. The real product was not tested.',
  containers: 'in containers.',
  real: 'on a real cluster.',
}

interface Subject {
  target: Parameters<typeof clusterKindOf>[0] & { name: string }
  presentation: { product?: string }
  productVersions: string[]
  versions: { build?: string }
}

/** `pg-lab, version 15.4, build 812, on a real cluster.` */
export function sayTested({ target, presentation, productVersions, versions: { build } }: Subject): string {
  return [
    presentation.product ?? target.name,
    `version ${productVersions.join(' and ') || 'not reported'}`,
    ...(build === undefined ? [] : [`build ${build}`]),
    places[clusterKindOf(target)],
  ].join(', ')
}

export const onSimulator = message(
  'reason.on-simulator',
  'this run was on a simulator; the real product was not tested',
)
