// Maintenance of one server: HA is stopped and restarted on the standby while the active server keeps serving.
import { message, scenario } from 'haywire'
import { degradedPage, haStop, masterAlone, masterOf, stopped } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'HA stopped and restarted on the standby: no read outage, writes pause but none fails',
    disruption: { failure: 'graceful-stop', affects: 'standby' },
    checks: ['no-write-fails', 'commands-return-when-done'],
    timeout: '5min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    t.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectVipServedBy(active, { for: '3s' })

    await using stop = await cluster.inject(haStop(standby))
    await ssm.expectStatus(standby, stopped)
    await ssm.expectPage(degradedPage(cluster, active), { within: ssm.timeouts.view })
    await ssm.expectStatus(active, masterAlone(standby), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )

    await stop.heal()
    await ssm.expectFollows(standby, active)
    await ssm.expectNoGui(standby)
  },
)
