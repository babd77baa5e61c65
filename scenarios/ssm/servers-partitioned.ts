// The servers are partitioned from each other only: both still reach the gateway and all clients, so each could assume
// that its peer died.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { isolatedPage, masterAlone, masterOf, normalPage, standbyScenario } from 'haywire/ssm'

// Cisco does not document this case. Without a tiebreaker it is the classic cause of split brain, with two databases
// that cannot be merged. We expect the active server to keep serving and the standby not to attempt a takeover.
export default standbyScenario(
  'ssm/servers-partitioned',
  {
    title: 'Servers partitioned from each other: no split brain, no failover, only a pause in writes',
    long: true,
    checks: ['views-agree', 'no-write-refused-in-service', 'survivors-answer'],
    limit: '5min',
    needs: ['packet-filter'],
    uses: ['workload', 'recorder'],
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm

    story.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))
    await ssm.expectVipServedBy(active, { for: '3s' })

    story.stage('fault')
    await using cut = await cluster.inject(isolate(active, { peers: [standby] }))
    story.stage('observe')
    await ssm.expectPage(isolatedPage(active, standby), { within: ssm.timeouts.view })
    await ssm.expectStatus(active, masterAlone(standby), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )
    // Keep watching for as long as a takeover may take (unplannedOutage).
    await ssm.expectVipServedBy(active, { for: '20s' })
    await ssm.expectNoGui(standby)

    story.stage('heal')
    await cut.heal()
    story.stage('settle')
    await ssm.expectFollows(standby, active)
  },
)
