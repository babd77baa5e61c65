// When a node that was isolated need not have found the other nodes again.
import type { Check } from '../../../check.ts'
import { memoized, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, isPartition, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { withTolerance } from '../../../checks/tolerances/with-tolerance.ts'
import type { Tolerance } from '../../../tolerance.ts'
import type { ZshaWord } from '../access/console.ts'
import { consolesOf } from './readings.ts'

/** The source is `reconnect` in serf/serf.go of hashicorp/serf. */
const gossipRetries: Tolerance = {
  name: 'gossip-retries',
  allows:
    'a console that has shown only its own node as alive since a partition, while another node is still partitioned, frozen or off',
  reason: 'Every 30 s, Consul retries one failed node, chosen at random. That can be the absent one every time.',
}

export function withGossipRetries(check: Check): Check {
  return withTolerance(check, gossipRetries, view => stillAlone(view).size > 0)
}

/** The readings that the tolerance allows. They end with the first one that shows another node as alive. */
export const stillAlone = memoized((view): Set<ProbeReading<ZshaWord>> => {
  const faults = faultsOf(view)
  const alone = faults.filter(isPartition).flatMap(cut => {
    const healed = ended(cut)
    const away = faults.filter(fault => fault.node !== cut.node && takesAway(fault) && fault.began < healed)
    const allBack = Math.max(...away.map(ended))
    const { readings = [] } = consolesOf(view).find(({ node }) => node === cut.node) ?? {}
    const meanwhile = readings.filter(({ t, value }) => healed < t && t <= allBack && value?.alive)
    const met = meanwhile.find(({ value }) => value?.alive?.join() !== cut.node)?.t ?? Infinity
    return meanwhile.filter(({ t }) => t < met)
  })
  return new Set(alone)
})

function takesAway(fault: FaultTimeline): boolean {
  return isPartition(fault) || fault.effect === 'frozen' || fault.effect === 'off'
}
