// A server without a standby loses its web application, then its database: it cannot fail over, so it must restart
// them.
import { message, scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { databaseKilled, databaseLoss, haStop, masterAlone, masterOf } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). A cluster may fail over and avoid the failed server for a while. We
// expect it not to do that to its only remaining server.
export default scenario(
  {
    system: 'ssm',
    title: 'Web application or database killed while the standby is down: service returns within the limit',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded', affects: 'several' },
    checks: ['no-sporadic-write-errors'],
    exemptions: [
      {
        checks: ['consistent-status'],
        during: 'fault',
        why: message('exemption.stale-status', 'a server may show an outdated status while its software is down'),
      },
    ],
    limits: { outageMs: databaseLoss },
    expectedLines: databaseKilled,
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster, story } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    t.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectVipServedBy(active, { for: '3s' })
    t.stage('fault')
    await using stopped = await cluster.inject(haStop(standby))
    await ssm.expectStatus(active, masterAlone(standby), { within: ssm.timeouts.handover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )

    const kills = [
      {
        process: 'ssm-web',
        left: message(
          'step.web-application-left-to-cluster',
          'wait {time} for the cluster to restart the web application',
          {
            time: '8s',
          },
        ),
        acknowledged: message(
          'step.accounts-acknowledged-after-web-application-died',
          'accounts are acknowledged after the web application was killed',
        ),
      },
      {
        process: 'postgres',
        left: message('step.database-left-to-cluster', 'wait {time} for the cluster to restart the database', {
          time: '8s',
        }),
        acknowledged: message(
          'step.accounts-acknowledged-after-database-died',
          'accounts are acknowledged after the database was killed',
        ),
      },
    ]
    for (const { process, left, acknowledged } of kills) {
      t.stage('fault')
      await using loss = await cluster.inject(killProcess(active, process))
      t.stage('observe')
      // Longer than the monitor's interval. Until the monitor runs, requests may still succeed.
      await story.step(left, () => loss.hold('8s', story.signal))
      await ssm.expectVipServedBy(active, { within: ssm.timeouts.takeover })
      await ssm.expectAcknowledged(acknowledged, { within: ssm.timeouts.service })
      t.stage('heal')
      await loss.heal()
    }

    t.stage('heal')
    await stopped.heal()
    t.stage('settle')
    await ssm.expectFollows(standby, active)
    await ssm.expectNoGui(standby)
  },
)
