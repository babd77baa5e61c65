// While the standby takes over, its database is killed: a failover has to survive a fault of its own.
import { message } from 'haywire'
import { killProcess } from 'haywire/faults'
import { databaseKilled, failoverInterrupted, haStop, masterOf, ssmScenario, underLoad, writeOutage } from 'haywire/ssm'

export default ssmScenario(
  'ssm/kill-during-failover',
  {
    title:
      'A failover whose new database is killed in the middle ends all the same, with one server that serves and nothing lost',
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
    await ssm.expectWhole(first)

    story.stage('fault')
    const stopping = cluster.inject(haStop(first), { atOnce: true })
    // It is awaited below; until then nobody hears of it.
    stopping.catch(() => undefined)
    // The active server has let go, with everything shipped; the other is about to promote its database, or has just
    // done so.
    await ssm.expectVipUnserved('gui-as-documented', { within: ssm.patience.handover })
    await using loss = await cluster.inject(killProcess(second, 'postgres'), { atOnce: true })
    await using failover = await stopping
    story.stage('observe')
    await ssm.expectVipServedBy(second, { within: ssm.patience.service })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-other-server', 'accounts are acknowledged by the other server'),
      { within: ssm.patience.service },
    )

    story.stage('heal')
    await loss.heal()
    await failover.heal()
    story.stage('settle')
    await ssm.expectFollows(first, second)
    await ssm.expectNoGui(first)
  },
)
