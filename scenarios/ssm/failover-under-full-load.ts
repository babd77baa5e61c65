// The active server loses power at its maximum write rate: the standby lags by the writes in flight, but must have
// every acknowledged account.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { cardTaken, fullLoad, masterOf, ssmScenario, underLoad, unplannedOutage, writeOutage } from 'haywire/ssm'

export default ssmScenario(
  'ssm/failover-under-full-load',
  {
    title: 'Active server loses power under full load: the standby takes over within the usual limit, no data loss',
    long: true,
    covers: [],
    checks: [
      ...underLoad,
      'outage-shorter-than-bound',
      'views-agree',
      'no-automatic-failback',
      'vip-announced-after-takeover',
      'cluster-converges',
      'no-write-refused-in-service',
    ],
    limits: { outageMs: unplannedOutage, writeStallMs: writeOutage, loadPerSecond: fullLoad },
    limit: '6min',
    needs: ['workload', 'full-load', 'recorder', 'power'],
    expectedLines: cardTaken,
  },
  async ssm => {
    const { cluster, story } = ssm
    const lost = await ssm.active()
    const survivor = cluster.otherThan(lost)

    story.stage('steady')
    await ssm.expectStatus(lost, masterOf(survivor))
    await ssm.expectVipServedBy(lost, { for: '10s' })

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(lost))
    story.stage('observe')
    await ssm.expectVipServedBy(survivor, { within: ssm.timeouts.takeover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the surviving server'),
      { within: ssm.timeouts.service },
    )

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await ssm.expectFollows(lost, survivor)
    await ssm.expectNoGui(lost)
  },
)
