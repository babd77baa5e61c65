// When a node that was isolated need not have found the other nodes again.
import type { Check } from '../../../check.ts'
import { memoized, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { ended, isPartition, returnedAt } from '../../../checks/analysis/faults.ts'
import { lossesOf } from '../../../checks/analysis/losses.ts'
import { withTolerance } from '../../../checks/tolerances/with-tolerance.ts'
import type { Tolerance } from '../../../tolerance.ts'
import type { ZshaWord } from '../access/console.ts'
import { consolesOf } from './readings.ts'

/** The source is `reconnect` in serf/serf.go of hashicorp/serf. */
const gossipRetries: Tolerance = {
  name: 'gossip-retries',
  allows:
    'a console that has shown only its own node as alive since a partition, while another node is partitioned, frozen or off',
  reason: 'Every 30 s, Consul retries one failed node, chosen at random. That can be the absent one every time.',
}

export function withGossipRetries(check: Check): Check {
  return withTolerance(check, gossipRetries, view => stillAlone(view).size > 0)
}

/** The readings that the tolerance allows. It ends as soon as any console shows the node together with another. */
export const stillAlone = memoized((view): Set<ProbeReading<ZshaWord>> => {
  const consoles = consolesOf(view)
  const losses = lossesOf(view)
  const alone = losses.filter(isPartition).flatMap(cut => {
    const sinceHeal = consoles.flatMap(({ readings }) =>
      readings.filter(({ t, value }) => t > ended(cut) && value?.alive?.includes(cut.node)),
    )
    const met = Math.min(...sinceHeal.filter(({ value }) => value?.alive?.length !== 1).map(({ t }) => t))
    const isAnotherAway = (t: number): boolean =>
      losses.some(loss => loss.node !== cut.node && loss.began <= t && t <= returnedAt(loss))
    return sinceHeal.filter(({ t }) => t < met && isAnotherAway(t))
  })
  return new Set(alone)
})
