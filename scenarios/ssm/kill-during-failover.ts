// The standby's database is killed while it takes over: a failover must survive a second fault.
import { message, scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { databaseKilled, failoverInterrupted, haStop, masterOf } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: "Standby's database killed during a failover: the failover completes, no data loss",
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded', affects: 'several' },
    checks: ['no-sporadic-write-errors'],
    limits: { outageMs: failoverInterrupted },
    expectedLines: databaseKilled,
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const first = await ssm.active()
    const second = cluster.otherThan(first)

    t.stage('steady')
    await ssm.expectStatus(first, masterOf(second))
    await ssm.expectHealthy(first)

    t.stage('fault')
    const stopping = cluster.inject(haStop(first), { atOnce: true })
    // Wait for a state that lasts: the VIP may move too quickly for any request to fail.
    await ssm.expectStatus(second, { replication: { role: 'master' } }, { within: ssm.timeouts.handover })
    await using loss = await cluster.inject(killProcess(second, 'postgres'), { atOnce: true })
    await using failover = await stopping
    t.stage('observe')
    await ssm.expectVipServedBy(second, { within: ssm.timeouts.service })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-other-server', 'accounts are acknowledged by the other server'),
      { within: ssm.timeouts.service },
    )

    t.stage('heal')
    await loss.heal()
    await failover.heal()
    t.stage('settle')
    await ssm.expectFollows(first, second)
    await ssm.expectNoGui(first)
  },
)
