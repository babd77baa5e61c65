// The active server loses networks in every way networks can be lost, and the other one serves. Then it is that one's
// turn.
import type { ClusterNode } from '../../cluster.ts'
import { everyPartition } from '../../faults/every-partition.ts'
import type { ExpectedLine } from '../../logs.ts'
import type { Partially } from '../../steps/matching.ts'
import { message, nested } from '../../message.ts'
import type { ScenarioLimit } from '../../scenario.ts'
import { writeOutage } from './limits.ts'
import { masterOf } from './shown.ts'
import type { HaPage } from './pages/high-availability.ts'
import { ssmScenario, underLoad, type SsmScenario } from './scenario.ts'

export interface CutsOfTheActive {
  title: string
  /** which it loses, all at once */
  networks: string[]
  outage: ScenarioLimit
  /** by when it has let go, where it is promised that it does */
  giveUp?: ScenarioLimit
  /** what the server is called that serves then */
  other: string
  /** what the page shows meanwhile */
  page?: (lost: ClusterNode, other: ClusterNode) => Partially<HaPage>
  expectedLines: ExpectedLine[]
}

/** Builds a scenario that cuts the active server off from the given networks, in each possible way. */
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
