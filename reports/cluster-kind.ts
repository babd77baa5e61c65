// Distinguishes a simulated product from real software in containers and from real machines.
import type { RunEvent } from '../harness/history/history.ts'

export type ClusterKind = 'simulator' | 'twin' | 'containers' | 'real'

/** `twin` is set for every cluster that Haywire starts, but a cluster folder runs real software, not a simulation. */
export function clusterKindOf({
  twin,
  simulator,
  system,
}: Pick<RunEvent['target'], 'twin' | 'simulator' | 'system'>): ClusterKind {
  if (simulator) return 'simulator'
  if (!twin) return 'real'
  return system === 'described' ? 'containers' : 'twin'
}
