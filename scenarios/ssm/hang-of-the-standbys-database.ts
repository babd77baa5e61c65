// PostgreSQL hangs on the standby: it looks alive and its socket buffers accept data, but it confirms nothing.
import { message, scenario } from 'haywire'
import { pauseProcess } from 'haywire/faults'
import { databaseKilled, masterOf, normalPage } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). We expect the same as when the standby is lost, and an automatic repair,
// because a broken standby goes unnoticed until it is needed.
export default scenario(
  {
    system: 'ssm',
    title: 'PostgreSQL hangs on the standby: no read outage, writes pause, the cluster restarts it',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded', affects: 'standby' },
    checks: ['no-write-fails'],
    exemptions: [
      {
        checks: ['no-sporadic-write-errors'],
        during: 'fault',
        why: message('exemption.standby-restarts', 'writes may pause each time the standby stops confirming them'),
      },
    ],
    // The cluster kills the database when stopping it times out.
    expectedLines: databaseKilled,
    timeout: '6min',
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

    await using hang = await cluster.inject(pauseProcess(standby, 'postgres'))
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )
    await ssm.expectVipServedBy(active, {})
    // The cluster must recover before the fault is healed. Allow for the monitor's interval and timeout, a stop that
    // times out, and a start.
    await ssm.expectSteady({ within: ssm.timeouts.recovery })

    await hang.heal()
    await ssm.expectFollows(standby, active)
    await ssm.expectNoGui(standby)
  },
)
