// The servers are partitioned from each other only: both still reach the gateway and all clients, so each could assume
// that its peer died.
import { message, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { isolatedPage, masterAlone, masterOf, normalPage } from 'haywire/ssm'

// Cisco does not document this case. Without a tiebreaker it is the classic cause of split brain, with two databases
// that cannot be merged. We expect the active server to keep serving and the standby not to attempt a takeover.
export default scenario(
  {
    system: 'ssm',
    title: 'Servers partitioned from each other: no split brain, no failover, only a pause in writes',
    needs: ['packet-filter'],
    disruption: { failure: 'partition', affects: 'standby' },
    checks: ['no-automatic-failback', 'survivors-answer'],
    timeout: '5min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    t.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))
    await ssm.expectVipServedBy(active, { for: '3s' })

    await using cut = await cluster.inject(isolate(active, { peers: [standby] }))
    await ssm.expectPage(isolatedPage(active, standby), { within: ssm.timeouts.view })
    await ssm.expectStatus(active, masterAlone(standby), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )
    // Keep watching for as long as a takeover may take (unplannedOutage).
    await ssm.expectVipServedBy(active, { for: '20s' })
    await ssm.expectNoGui(standby)

    await cut.heal()
    await ssm.expectFollows(standby, active)
  },
)
