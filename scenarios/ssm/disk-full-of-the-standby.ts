// The standby's database disk fills up: it receives changes but cannot store them, and must not block the active
// server.
import { message } from 'haywire'
import { diskFull } from 'haywire/faults'
import { convergenceOfTheFailed, diskIsFull, masterOf, normalPage, slaveOf, standbyScenario } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). We expect the same as when the standby is lost.
export default standbyScenario(
  'ssm/disk-full-of-the-standby',
  {
    title: "Standby's database disk full: no read outage, writes pause but none fails",
    long: true,
    checks: ['no-write-fails', 'views-agree'],
    limits: { convergenceMs: convergenceOfTheFailed },
    limit: '5min',
    needs: ['workload', 'recorder', 'root-shell', 'database-disk'],
    expectedLines: diskIsFull,
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm

    story.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))

    story.stage('fault')
    await using full = await cluster.inject(diskFull(standby))
    story.stage('observe')
    await story.step(message('step.cluster-left-to-itself', 'wait {time} without intervening', { time: '40s' }), () =>
      full.hold('40s', story.signal),
    )
    await ssm.expectVipServedBy(active, {})
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-while-it-lasts', 'accounts are acknowledged during the fault'),
      { within: ssm.timeouts.writing },
    )

    story.stage('heal')
    await full.heal()
    story.stage('settle')
    await ssm.expectSteady({ within: ssm.timeouts.recovery })
    await ssm.expectStatus(standby, slaveOf(active), { within: ssm.timeouts.rejoin })
    await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
    await ssm.expectNoGui(standby)
  },
)
