// The standby's database is killed while it takes over: a failover must survive a second fault.
import { message } from 'haywire'
import { killProcess } from 'haywire/faults'
import { databaseKilled, failoverInterrupted, haStop, masterOf, ssmScenario, underLoad, writeOutage } from 'haywire/ssm'

export default ssmScenario(
  'ssm/kill-during-failover',
  {
    title: "Standby's database killed during a failover: the failover completes, no data loss",
    long: true,
    covers: [],
    checks: [
      ...underLoad,
      'outage-shorter-than-bound',
      'views-agree',
      'cluster-converges',
      'no-write-refused-in-service',
    ],
    limits: { outageMs: failoverInterrupted, writeStallMs: writeOutage },
    limit: '6min',
    needs: ['workload', 'recorder', 'root-shell'],
    expectedLines: databaseKilled,
  },
  async ssm => {
    const { cluster, story } = ssm
    const first = await ssm.active()
    const second = cluster.otherThan(first)

    story.stage('steady')
    await ssm.expectStatus(first, masterOf(second))
    await ssm.expectHealthy(first)

    story.stage('fault')
    const stopping = cluster.inject(haStop(first), { atOnce: true })
    // Avoids an unhandled rejection. The promise is awaited below.
    stopping.catch(() => undefined)
    // The active server has shipped its log and stepped down. The standby is about to promote its database, or just
    // has.
    await ssm.expectVipUnserved('gui-as-documented', { within: ssm.timeouts.handover })
    await using loss = await cluster.inject(killProcess(second, 'postgres'), { atOnce: true })
    await using failover = await stopping
    story.stage('observe')
    await ssm.expectVipServedBy(second, { within: ssm.timeouts.service })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-other-server', 'accounts are acknowledged by the other server'),
      { within: ssm.timeouts.service },
    )

    story.stage('heal')
    await loss.heal()
    await failover.heal()
    story.stage('settle')
    await ssm.expectFollows(first, second)
    await ssm.expectNoGui(first)
  },
)
