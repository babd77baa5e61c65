// The frame of Cisco's demonstrations: HA is stopped and started on the active server, and then on the other.
import type { ClusterNode } from '../../../cluster.ts'
import type { Ssm } from '../expectations/expectations.ts'
import { haStop } from '../faults/ha-stop.ts'
import { degradedPage, masterOf, normalPage, slaveOf } from '../expectations/shown.ts'

export interface RoundTrip {
  /** runs while the second server serves and the first is stopped */
  afterFailover(): Promise<void>
  /** runs while the first server serves again and the second is stopped */
  afterFailback(): Promise<void>
  /** the requirements that the failover, the rejoin and the failback prove */
  rows?: Record<'failover' | 'rejoin' | 'failback', string[]>
}

/** Fails over from `first` and back, and ends with a healthy cluster. Runs your steps on each server in between. */
export async function failOverAndBack(ssm: Ssm, first: ClusterNode, trip: RoundTrip): Promise<void> {
  const second = ssm.cluster.otherThan(first)
  const { failover = [], rejoin = [], failback = [] } = trip.rows ?? {}
  await switchOver(ssm, { from: first, to: second, stopped: failover, rejoined: rejoin }, () => trip.afterFailover())
  await ssm.expectHealthy(second)
  await switchOver(ssm, { from: second, to: first, stopped: failback, rejoined: failback }, () => trip.afterFailback())
}

async function switchOver(
  ssm: Ssm,
  { from, to, stopped, rejoined }: { from: ClusterNode; to: ClusterNode; stopped: string[]; rejoined: string[] },
  meanwhile: () => Promise<void>,
): Promise<void> {
  const { cluster, story, timeouts } = ssm
  story.stage('fault')
  const stop = await cluster.inject(haStop(from))
  story.stage('observe')
  await ssm.expectVipServedBy(to, { within: timeouts.handover, rows: stopped })
  await ssm.expectNoGui(from, { rows: stopped })
  await ssm.expectPage(degradedPage(cluster, to), { within: timeouts.view, rows: stopped })
  await meanwhile()
  story.stage('heal')
  await stop.heal()
  story.stage('settle')
  await ssm.expectStatus(to, masterOf(from), { within: timeouts.rejoin, rows: rejoined })
  await ssm.expectStatus(from, slaveOf(to), { within: timeouts.rejoin, rows: rejoined })
  await ssm.expectPage(normalPage(cluster, to), { within: timeouts.view, rows: rejoined })
}
