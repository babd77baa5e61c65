// The active server loses power at its maximum write rate: the standby lags by the writes in flight, but must have
// every acknowledged account.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { fullLoad, masterOf } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Active server loses power under full load: the standby takes over within the usual limit, no data loss',
    needs: ['workload', 'full-load', 'recorder', 'power'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    limits: { loadPerSecond: fullLoad },
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const lost = await ssm.active()
    const survivor = cluster.otherThan(lost)

    t.stage('steady')
    await ssm.expectStatus(lost, masterOf(survivor))
    await ssm.expectVipServedBy(lost, { for: '10s' })

    await using loss = await cluster.inject(powerOff(lost))
    await ssm.expectVipServedBy(survivor, { within: ssm.timeouts.takeover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the surviving server'),
      { within: ssm.timeouts.service },
    )

    await loss.heal()
    await ssm.expectFollows(lost, survivor)
    await ssm.expectNoGui(lost)
  },
)
