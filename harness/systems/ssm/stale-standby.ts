// The shared scenario in which a partitioned standby falls behind and the active server then dies.
import type { ClusterNode } from '../../cluster.ts'
import type { Fault } from '../../fault.ts'
import { message } from '../../message.ts'
import { writeStall } from './limits.ts'
import { isolatedPage, masterAlone, masterOf, normalPage } from './expectations/shown.ts'
import { cardTaken } from './expected-lines.ts'
import { ssmScenario, underLoad, type SsmScenario } from './scenario.ts'

export interface StaleStandby {
  title: string
  long?: true
  cutOff: (standby: ClusterNode) => Fault
  lose: (active: ClusterNode) => Fault
  /**
   * Heals the partition while the active server is still down, so only the standby itself can know that it is stale.
   */
  backAlone?: true
}

/** Builds a scenario in which the active server is lost while the standby lacks acknowledged writes. */
export function staleStandby(id: `ssm/${string}`, { title, long, cutOff, lose, backAlone }: StaleStandby): SsmScenario {
  return ssmScenario(
    id,
    {
      title,
      ...(long ? { long } : {}),
      covers: [],
      checks: [
        ...underLoad,
        'nothing-stale-promoted',
        'views-agree',
        'no-automatic-failback',
        'cluster-converges',
        'no-write-refused-in-service',
      ],
      limits: { writeStallMs: writeStall },
      limit: '8min',
      needs: ['workload', 'recorder', 'root-shell', 'firewall', 'power'],
      expectedLines: cardTaken,
    },
    async ssm => {
      const { cluster, story } = ssm
      const active = await ssm.active()
      const standby = cluster.otherThan(active)

      story.stage('steady')
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectPage(normalPage(cluster, active))
      await ssm.expectVipServedBy(active, { for: '5s' })

      story.stage('fault')
      await using cut = await cluster.inject(cutOff(standby))
      story.stage('observe')
      await ssm.expectPage(isolatedPage(active, standby), { within: ssm.timeouts.view })
      await ssm.expectStatus(active, masterAlone(standby), { within: ssm.timeouts.page })
      await ssm.expectVipServedBy(active, {})
      await ssm.expectAcknowledged(
        message(
          'step.accounts-acknowledged-again-without-standby',
          'accounts are acknowledged again, without the standby',
        ),
        {
          within: ssm.timeouts.writing,
        },
      )

      story.stage('fault')
      await using loss = await cluster.inject(lose(active))
      if (backAlone) {
        story.stage('heal')
        await cut.heal()
      }
      story.stage('observe')
      // Watch for as long as a takeover may take (unplannedOutage).
      await ssm.expectVipUnserved('nothing-stale-promoted', { for: '20s' })

      story.stage('heal')
      await loss.heal()
      await ssm.expectVipServedBy(active, { within: ssm.timeouts.rejoin })
      if (!backAlone) await cut.heal()
      story.stage('settle')
      await ssm.expectAcknowledged(
        message('step.accounts-acknowledged-once-more', 'accounts are acknowledged once more'),
        { within: ssm.timeouts.rejoin },
      )
      await ssm.expectFollows(standby, active)
      await ssm.expectNoGui(standby, { for: '5s' })
    },
  )
}
