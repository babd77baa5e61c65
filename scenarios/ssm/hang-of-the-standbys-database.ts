// PostgreSQL hangs on the standby: it looks alive and its socket buffers accept data, but it confirms nothing.
import { message } from 'haywire'
import { pauseProcess } from 'haywire/faults'
import { databaseKilled, masterOf, normalPage, standbyScenario } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). We expect the same as when the standby is lost, and an automatic repair,
// because a broken standby goes unnoticed until it is needed.
export default standbyScenario(
  'ssm/hang-of-the-standbys-database',
  {
    title: 'PostgreSQL hangs on the standby: no read outage, writes pause, the cluster restarts it',
    long: true,
    checks: ['no-write-fails', 'views-agree'],
    limit: '6min',
    needs: ['workload', 'recorder', 'root-shell'],
    // The cluster kills the database when stopping it times out.
    expectedLines: databaseKilled,
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm

    story.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))
    await ssm.expectVipServedBy(active, { for: '3s' })

    story.stage('fault')
    await using hang = await cluster.inject(pauseProcess(standby, 'postgres'))
    story.stage('observe')
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )
    await ssm.expectVipServedBy(active, {})
    // The cluster must recover before the fault is healed. Allow for the monitor's interval and timeout, a stop that
    // times out, and a start.
    await ssm.expectSteady({ within: ssm.timeouts.recovery })

    story.stage('heal')
    await hang.heal()
    story.stage('settle')
    await ssm.expectFollows(standby, active)
    await ssm.expectNoGui(standby)
  },
)
