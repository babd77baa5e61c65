// All links of the active server, then of the standby, flap ten times for 5 to 500 ms: too briefly to cause a failover.
import { message, scenario } from 'haywire'
import { flapLinks } from 'haywire/faults'
import { masterOf, normalPage } from 'haywire/ssm'

/** In ms. Each is shorter than every timer of the cluster (containers/ssm/README.md, Timers). */
const widths = [5, 10, 20, 50, 100, 150, 200, 300, 400, 500]

export default scenario(
  {
    system: 'ssm',
    title: 'All links flap ten times for up to 500 ms: no failover, no data loss',
    needs: ['workload', 'recorder', 'root-shell', 'nft'],
    disruption: { failure: 'blips' },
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

    for (const node of [active, standby]) {
      t.stage('fault')
      const cuts = await cluster.inject(flapLinks(node, widths))
      t.stage('heal')
      await cuts.heal()
      t.stage('observe')
      await ssm.expectVipServedBy(active, { within: ssm.timeouts.atOnce })
      // Longer than T2 (the takeover timer), so any failover would have happened by now.
      await ssm.expectVipServedBy(active, { for: '10s' })
      await ssm.expectStatus(active, masterOf(standby), { within: ssm.timeouts.rejoin })
      await ssm.expectAcknowledged(message('step.accounts-acknowledged', 'accounts are acknowledged'), {
        within: ssm.timeouts.writing,
      })
    }
    t.stage('settle')
    await ssm.expectSteady({ within: ssm.timeouts.rejoin })
    await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
  },
)
