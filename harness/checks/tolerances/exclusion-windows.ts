// The times in which a node's own endpoint need not answer.
import type { ScenarioView } from '../../check.ts'
import { message } from '../../message.ts'
import type { Tolerance } from '../../tolerance.ts'
import { ended, faultsOf, type FaultTimeline } from '../analysis/faults.ts'
import { faultsAndFencingsOf } from '../analysis/fencings.ts'
import { faultedNode } from './outages.ts'
import type { EndpointProbe } from '../analysis/endpoint-probes.ts'
import { powerCycleMs, type TimeWindow } from '../analysis/windows.ts'
import { keepsMajority } from '../analysis/votes.ts'

/** Whether the fault may take its node's endpoints down: the node is off, frozen, stopped, upgraded or unreachable. */
export function takesEndpointAway({ effect }: FaultTimeline): boolean {
  return ['off', 'frozen', 'stopped', 'upgraded', 'cut-off', 'restarted'].includes(effect)
}

/** A period in which a probe need not answer. */
export interface ExclusionWindow extends TimeWindow {
  tolerance: Tolerance
  /** what ends it: `node-1 was back` */
  until: string
}

/** When an endpoint is down because its node is. */
export function withItsNode(view: ScenarioView, { door: { node }, readings }: EndpointProbe): ExclusionWindow[] {
  return faultsAndFencingsOf(view)
    .filter(fault => fault.node === node && takesEndpointAway(fault))
    .map(fault => {
      const to = ended(fault)
      const exclusion = {
        from: fault.began,
        to,
        tolerance: faultedNode,
        until: message('reason.was-back', '{node} was back', { node: fault.node }),
      }
      if (fault.effect !== 'restarted') return exclusion
      const answered = readings.findLast(({ end, value }) => end <= to && value?.ok)?.end ?? -Infinity
      return { ...exclusion, from: Math.max(answered, to - powerCycleMs) }
    })
}

/** When a partition leaves the endpoint's node with half of the votes or fewer. */
export function inMinority(view: ScenarioView, { door: { node } }: EndpointProbe): ExclusionWindow[] {
  return faultsOf(view)
    .filter(fault => fault.node === node && fault.effect === 'cut-apart')
    .filter(fault => !keepsMajority(view, fault))
    .map(fault => ({
      from: fault.began,
      to: ended(fault),
      tolerance: faultedNode,
      until: message('reason.was-back', '{node} was back', { node: fault.node }),
    }))
}
