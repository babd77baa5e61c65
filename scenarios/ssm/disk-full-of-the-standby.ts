// The disk under the standby's database fills up: it is told everything, keeps nothing, and may not keep the active
// server from going on.
import { message } from 'haywire'
import { diskFull } from 'haywire/faults'
import { convergenceOfTheFailed, diskIsFull, masterOf, normalPage, slaveOf, standbyScenario } from 'haywire/ssm'

// The documents are silent on it (SSM-55): an operator demands what holds for a standby that is lost.
export default standbyScenario(
  'ssm/disk-full-of-the-standby',
  {
    title: "When the disk under the standby's database is full reads see no gap, writes pause and none fails",
    long: true,
    checks: ['no-write-fails', 'views-agree'],
    limits: { convergenceMs: convergenceOfTheFailed },
    limit: '5min',
    needs: ['workload', 'recorder', 'root-shell', 'database-disk'],
    expectedLines: diskIsFull,
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm

    story.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))

    story.stage('fault')
    await using full = await cluster.inject(diskFull(standby))
    story.stage('observe')
    await story.step(
      message('step.cluster-left-to-itself', 'the cluster is left to itself for {time}', { time: '40s' }),
      () => full.hold('40s', story.signal),
    )
    await ssm.expectVipServedBy(active, {})
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-while-it-lasts', 'accounts are acknowledged while it lasts'),
      { within: ssm.patience.writing },
    )

    story.stage('heal')
    await full.heal()
    story.stage('settle')
    await ssm.expectSteady({ within: ssm.patience.mended })
    await ssm.expectStatus(standby, slaveOf(active), { within: ssm.patience.rejoin })
    await ssm.expectPage(normalPage(cluster, active), { within: ssm.patience.view })
    await ssm.expectNoGui(standby)
  },
)
