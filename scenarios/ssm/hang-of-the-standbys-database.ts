// PostgreSQL of the standby hangs: it takes what it is sent into its buffers, confirms nothing, and looks alive.
import { message } from 'haywire'
import { pauseProcess } from 'haywire/faults'
import { databaseKilled, masterOf, normalPage, standbyScenario } from 'haywire/ssm'

// The documents are silent on it (SSM-55): an operator demands what holds for a standby that is lost, and that the
// cluster mends it without being asked, for nobody looks at a standby until it is needed.
export default standbyScenario(
  'ssm/hang-of-the-standbys-database',
  {
    title:
      'When PostgreSQL hangs on the standby reads see no gap, writes pause, and the cluster makes it run again by itself',
    long: true,
    checks: ['no-write-fails', 'views-agree'],
    limit: '6min',
    needs: ['workload', 'recorder', 'root-shell'],
    // A stop that hangs is followed by a kill.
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
      { within: ssm.patience.writing },
    )
    await ssm.expectVipServedBy(active, {})
    // Before anybody heals it: within its monitor's interval and time-out, a stop that hangs, and a start.
    await ssm.expectSteady({ within: ssm.patience.mended })

    story.stage('heal')
    await hang.heal()
    story.stage('settle')
    await ssm.expectFollows(standby, active)
    await ssm.expectNoGui(standby)
  },
)
