// Maintenance of one server: HA is stopped and restarted on the standby while the active server keeps serving.
import { message } from 'haywire'
import { degradedPage, haStop, masterAlone, masterOf, standbyScenario, stopped } from 'haywire/ssm'

export default standbyScenario(
  'ssm/planned-stop-of-the-standby',
  {
    title: 'HA stopped and restarted on the standby: no read outage, writes pause but none fails',
    long: true,
    checks: ['no-write-fails', 'views-agree', 'commands-return-when-done'],
    limit: '5min',
    needs: [],
    uses: ['workload', 'recorder'],
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm

    story.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectVipServedBy(active, { for: '3s' })

    story.stage('fault')
    await using stop = await cluster.inject(haStop(standby))
    story.stage('observe')
    await ssm.expectStatus(standby, stopped)
    await ssm.expectPage(degradedPage(cluster, active), { within: ssm.timeouts.view })
    await ssm.expectStatus(active, masterAlone(standby), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )

    story.stage('heal')
    await stop.heal()
    story.stage('settle')
    await ssm.expectFollows(standby, active)
    await ssm.expectNoGui(standby)
  },
)
