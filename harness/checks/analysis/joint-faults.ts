// Faults that are injected together, such as the parts of one partition, are one event and share one outage.
import { memoized } from './evidence.ts'
import { ended, faultsOf, type FaultTimeline } from './faults.ts'

export interface JointFault {
  /** the fault that names the group: the first that harms a node */
  main: FaultTimeline
  others: FaultTimeline[]
  began: number
}

/** An attempt that was in flight may be dated this much earlier than the fault that made it fail. */
export const skewMs = 100

export const jointFaultsOf = memoized((view): JointFault[] => jointAmong(faultsOf(view)))

/** A fault belongs to the one before it if it was requested before that one had been proven, or right after. */
export function jointAmong(faults: readonly FaultTimeline[]): JointFault[] {
  const groups: [FaultTimeline, ...FaultTimeline[]][] = []
  // A node's own timeline has a device's fault only as that of a dependent.
  const injected = faults.filter(({ through }) => !faults.some(({ node }) => node === through))
  for (const fault of injected) {
    const last = groups.at(-1)
    if (last?.some(other => fault.began <= Math.min((other.phases.proven ?? other.began) + skewMs, ended(other))))
      last.push(fault)
    else groups.push([fault])
  }
  return groups.map(group => {
    const main = group.find(({ effect }) => effect !== 'unharmed') ?? group[0]
    return { main, others: group.filter(fault => fault !== main), began: group[0].began }
  })
}

/** The faults that an outage beginning at `t` belongs to: the last ones requested before it. */
export function faultsBehind(joint: readonly JointFault[], t: number): JointFault | undefined {
  return joint.findLast(({ began }) => began <= t + skewMs)
}
