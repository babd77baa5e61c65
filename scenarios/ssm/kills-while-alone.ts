// A server that is alone loses its web application, and then its database: there is nobody to hand over to, so it
// serves again itself.
import { message } from 'haywire'
import { killProcess } from 'haywire/faults'
import {
  databaseKilled,
  databaseLoss,
  haStop,
  masterAlone,
  masterOf,
  ssmScenario,
  underLoad,
  writeOutage,
} from 'haywire/ssm'

// The documents are silent on it (SSM-55). With a standby a failure may be left behind by a handover, and a server that
// has failed be avoided for a while; an operator demands that a server without one is not given up for it.
export default ssmScenario(
  'ssm/kills-while-alone',
  {
    title: 'When web application or database die on a server that is alone, it serves again within the bound',
    long: true,
    covers: [],
    checks: [
      ...underLoad,
      'outage-shorter-than-bound',
      'no-automatic-failback',
      'cluster-converges',
      'no-write-refused-in-service',
    ],
    limits: { outageMs: databaseLoss, writeStallMs: writeOutage },
    limit: '6min',
    needs: ['workload', 'recorder', 'root-shell'],
    expectedLines: databaseKilled,
  },
  async ssm => {
    const { cluster, story } = ssm
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    story.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectVipServedBy(active, { for: '3s' })
    story.stage('fault')
    await using stopped = await cluster.inject(haStop(standby))
    await ssm.expectStatus(active, masterAlone(standby), { within: ssm.patience.handover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.patience.writing },
    )

    const kills = [
      {
        process: 'ssm-web',
        left: message('step.web-application-left-to-cluster', 'the web application is left to the cluster for {time}', {
          time: '8s',
        }),
        acknowledged: message(
          'step.accounts-acknowledged-after-web-application-died',
          'accounts are acknowledged after the web application had died',
        ),
      },
      {
        process: 'postgres',
        left: message('step.database-left-to-cluster', 'the database is left to the cluster for {time}', {
          time: '8s',
        }),
        acknowledged: message(
          'step.accounts-acknowledged-after-database-died',
          'accounts are acknowledged after the database had died',
        ),
      },
    ]
    for (const { process, left, acknowledged } of kills) {
      story.stage('fault')
      await using loss = await cluster.inject(killProcess(active, process))
      story.stage('observe')
      // Longer than it takes until its monitor looks: before, it may still be answered.
      await story.step(left, () => loss.hold('8s', story.signal))
      await ssm.expectVipServedBy(active, { within: ssm.patience.takeover })
      await ssm.expectAcknowledged(acknowledged, { within: ssm.patience.service })
      story.stage('heal')
      await loss.heal()
    }

    story.stage('heal')
    await stopped.heal()
    story.stage('settle')
    await ssm.expectFollows(standby, active)
    await ssm.expectNoGui(standby)
  },
)
