// The shared scenario that partitions the active server in each possible way. The servers swap roles each time.
import type { ClusterNode } from '../../cluster.ts'
import { everyPartition } from '../../faults/network/every-partition.ts'
import type { ExpectedLine } from '../../logs.ts'
import type { Partially } from '../../scenario/steps/matching.ts'
import { message, nested } from '../../message.ts'
import type { ScenarioLimit } from '../../scenario/scenario.ts'
import { writeOutage } from './limits.ts'
import { masterOf } from './expectations/shown.ts'
import type { HaPage } from './access/pages/high-availability.ts'
import { ssmScenario, underLoad, type SsmScenario } from './scenario.ts'

export interface CutsOfTheActive {
  title: string
  /** The networks that it loses, all at once. */
  networks: string[]
  outage: ScenarioLimit
  /** The limit for stepping down, if the scenario checks it. */
  giveUp?: ScenarioLimit
  /** What step titles call the server that takes over. */
  other: string
  /** What the page must show during the partition. */
  page?: (lost: ClusterNode, other: ClusterNode) => Partially<HaPage>
  expectedLines: ExpectedLine[]
}

/** Builds a scenario that partitions the active server from the given networks, in each possible way. */
export function partitionsOfTheActive(
  id: `ssm/${string}`,
  { title, networks, outage, giveUp, other: called, page, expectedLines }: CutsOfTheActive,
): SsmScenario {
  return ssmScenario(
    id,
    {
      title,
      long: true,
      covers: [],
      checks: [
        ...underLoad,
        'gives-up-before-takeover',
        'outage-shorter-than-bound',
        'views-agree',
        'no-automatic-failback',
        'vip-announced-after-takeover',
        'cluster-converges',
        'no-write-refused-in-service',
      ],
      limits: { outageMs: outage, ...(giveUp ? { giveUpMs: giveUp } : {}), writeStallMs: writeOutage },
      limit: '8min',
      needs: ['firewall'],
      uses: ['workload', 'recorder', 'network-cards'],
      expectedLines,
    },
    async ssm => {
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
    },
  )
}
