// Finds the times in which one shard had lost its primary, so that only a part of the writes could succeed.
import type { ScenarioView } from '../../../check.ts'
import type { ProbeInterruption, ShardFailover } from '../../../checks/analysis/availability.ts'
import { ended, faultsOf, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { stableMs } from '../../../checks/analysis/health.ts'
import { serviceRolesOf, type ServiceRole } from '../../../checks/analysis/service-roles.ts'
import { mergeWindows } from '../../../checks/analysis/windows.ts'
import { shardsIn } from './shard-members.ts'

/**
 * Each lasts from the fault until the shard has a primary, its endpoints answer, and clients have had the time to find
 * it. Those that overlap are one.
 */
export function shardFailoversIn(view: ScenarioView, interruptions: ProbeInterruption[]): ShardFailover[] {
  const shards = shardsIn(view)
  if (shards.length < 2) return []
  const failovers = shards.flatMap(({ service = '', nodes }) => {
    const faults = faultsOf(view).filter(({ node, effect }) => effect !== 'unharmed' && nodes.includes(node))
    const roles = faults.length > 0 ? serviceRolesOf(view).filter(one => one.service === service) : []
    return faults
      .filter(({ node, began }) => roles.findLast(one => one.node === node && one.t <= began)?.isPrimary)
      .map(fault => {
        const elected = electedAt(fault, roles)
        const served = interruptions.flatMap(({ surface, failed, before }) =>
          surface.door.service === service && failed && failed.first <= elected ? before : [],
        )
        return { service, from: fault.began, to: Math.max(elected, ...served) + stableMs }
      })
  })
  return mergeWindows(failovers).map(({ from, to }) => {
    const services = failovers.filter(one => from <= one.from && one.to <= to).map(({ service }) => service)
    return { from, to, service: [...new Set(services)].join(', ') }
  })
}

/** The faulted node's own claim counts only after the heal. */
function electedAt(fault: FaultTimeline, roles: ServiceRole[]): number {
  const isNew = ({ t, node }: ServiceRole): boolean => t > (node === fault.node ? ended(fault) : fault.began)
  return roles.find(one => one.isPrimary && isNew(one))?.t ?? Infinity
}
