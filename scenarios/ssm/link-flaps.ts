// All links of the active server, then of the standby, flap ten times for 5 to 500 ms: too briefly to cause a failover.
import { message } from 'haywire'
import { flapLinks } from 'haywire/faults'
import { masterOf, normalPage, standbyScenario } from 'haywire/ssm'

/** In ms. Each is shorter than every timer of the cluster (containers/ssm/README.md, Timers). */
const widths = [5, 10, 20, 50, 100, 150, 200, 300, 400, 500]

export default standbyScenario(
  'ssm/link-flaps',
  {
    title: 'All links flap ten times for up to 500 ms: no failover, no data loss',
    long: true,
    checks: ['views-agree', 'no-write-refused-in-service'],
    limit: '5min',
    needs: ['workload', 'recorder', 'root-shell', 'nft'],
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm

    story.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))

    for (const node of [active, standby]) {
      story.stage('fault')
      const cuts = await cluster.inject(flapLinks(node, widths))
      story.stage('heal')
      await cuts.heal()
      story.stage('observe')
      await ssm.expectVipServedBy(active, { within: ssm.timeouts.atOnce })
      // Longer than T2 (the takeover timer), so any failover would have happened by now.
      await ssm.expectVipServedBy(active, { for: '10s' })
      await ssm.expectStatus(active, masterOf(standby), { within: ssm.timeouts.rejoin })
      await ssm.expectAcknowledged(message('step.accounts-acknowledged', 'accounts are acknowledged'), {
        within: ssm.timeouts.writing,
      })
    }
    story.stage('settle')
    await ssm.expectSteady({ within: ssm.timeouts.rejoin })
    await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
  },
)
