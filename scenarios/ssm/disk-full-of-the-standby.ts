// The standby's database disk fills up: it receives changes but cannot store them, and must not block the active
// server.
import { message, scenario } from 'haywire'
import { diskFull } from 'haywire/faults'
import { masterOf, normalPage, slaveOf } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). We expect the same as when the standby is lost.
export default scenario(
  {
    system: 'ssm',
    title: "Standby's database disk full: no read outage, writes pause but none fails",
    needs: ['workload', 'recorder', 'root-shell', 'database-disk'],
    disruption: { failure: 'disk-full', affects: 'standby' },
    checks: ['no-write-fails'],
    exemptions: [
      {
        checks: ['no-sporadic-write-errors'],
        during: 'fault',
        why: message('exemption.standby-restarts', 'writes may pause each time the standby stops confirming them'),
      },
    ],
    timeout: '5min',
    long: true,
  },
  async t => {
    const { ssm, cluster, story } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    t.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))

    await using full = await cluster.inject(diskFull(standby))
    await story.step(message('step.cluster-left-to-itself', 'wait {time} without intervening', { time: '40s' }), () =>
      full.hold('40s', story.signal),
    )
    await ssm.expectVipServedBy(active, {})
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-while-it-lasts', 'accounts are acknowledged during the fault'),
      { within: ssm.timeouts.writing },
    )

    await full.heal()
    await ssm.expectSteady({ within: ssm.timeouts.recovery })
    await ssm.expectStatus(standby, slaveOf(active), { within: ssm.timeouts.rejoin })
    await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
    await ssm.expectNoGui(standby)
  },
)
