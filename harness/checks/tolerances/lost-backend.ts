// A Kubernetes Service sends a lost pod its share of the connections until Kubernetes notices, and never retries.
import type { ScenarioView } from '../../check.ts'
import { storedId } from '../../history/stored-ids.ts'
import type { Tolerance } from '../../tolerance.ts'
import type { FailureRun, Stream } from '../analysis/streams.ts'
import { faultedNodesIn, isBadLuck } from './faulted-node.ts'

export const lostBackend: Tolerance = {
  name: 'lost-backend',
  allows:
    'a partial outage when a standby is lost, at a Kubernetes Service that leads to several members; ' +
    'it must end before the heal, and within `limits.outage`',
  reason: 'A Service sends connections to a lost pod until Kubernetes notices. Unlike a proxy, it cannot retry them.',
}

/** Over how many members a Service spreads the stream's connections; 1 if none does. */
export function backendsOf(view: ScenarioView, { node, surface, endpoints }: Stream): number {
  if (node !== undefined) return 1
  // Commands and the workload are told to use the Service.
  const used = surface && surface.door.request !== 'command' ? [surface.door] : endpoints.doorsIn(view)
  return Math.max(1, ...used.map(({ backends = 1 }) => backends))
}

/** Whether the scenario allows no outage, and the stream goes through such a Service. */
export function mayLoseBackend(view: ScenarioView, stream: Stream): boolean {
  return backendsOf(view, stream) > 1 && view.begin?.promises?.includes(storedId('check', 'no-read-outage')) === true
}

/** The failures that it may have sent to a faulted member. A kept connection stays with its member. */
export function onLostBackend(view: ScenarioView, stream: Stream): FailureRun[] {
  if (!mayLoseBackend(view, stream)) return []
  const isAnyFaulted = (t: number): boolean => faultedNodesIn(view, { from: t, to: t }).length > 0
  return stream.failures
    .filter(({ from, attempts }) => isAnyFaulted(from) || isAnyFaulted(attempts[0]?.end ?? from))
    .filter(run => stream.kind === 'kept' || isBadLuck(stream, run))
}
