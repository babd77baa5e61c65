// The steps that partition the active server in each possible way. The servers swap roles each time.
import type { ClusterNode } from '../../../cluster.ts'
import { everyPartition } from '../../../faults/network/every-partition.ts'
import type { Partially } from '../../../scenario/steps/matching.ts'
import { message, nested } from '../../../message.ts'
import { masterOf } from '../expectations/shown.ts'
import type { HaPage } from '../access/pages/high-availability.ts'
import type { Ssm } from '../expectations/expectations.ts'

/** The options of `partitionTheActive()`. */
export interface Partitions {
  /** The networks that it loses, all at once. */
  networks: string[]
  /** What step titles call the server that takes over. */
  other: string
  /** What the page must show during the partition. */
  page?: (lost: ClusterNode, other: ClusterNode) => Partially<HaPage>
}

/** Partitions the active server from the given networks in each possible way, and expects a failover each time. */
export async function partitionTheActive(ssm: Ssm, { networks, other: called, page }: Partitions): Promise<void> {
  const { cluster, story } = ssm
  let active = await ssm.active()

  for (const [how, cutOf] of Object.entries(everyPartition(cluster, networks))) {
    const lost = active
    const other = cluster.otherThan(lost)
    story.stage('steady')
    await ssm.expectStatus(lost, masterOf(other))
    await ssm.expectHealthy(lost)

    story.stage('fault')
    const cut = await cluster.inject(cutOf(lost))
    story.stage('observe')
    await ssm.expectVipServedBy(other, { within: ssm.timeouts.takeover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-server-how', 'accounts are acknowledged by {server} ({how})', {
        server: nested(called),
        how: nested(how),
      }),
      {
        within: ssm.timeouts.service,
      },
    )
    if (page) await ssm.expectPage(page(lost, other), { within: ssm.timeouts.view })

    story.stage('heal')
    await cut.heal()
    story.stage('settle')
    await ssm.expectFollows(lost, other)
    await ssm.expectNoGui(lost)
    active = other
  }
}
