// The active server is frozen for longer than T2 (the takeover timer): it resumes believing that it is active, although
// the standby has taken over.
import { message } from 'haywire'
import { freezeNode } from 'haywire/faults'
import {
  degradedPage,
  guardGivesUp,
  haStop,
  letGo,
  masterAlone,
  masterOf,
  normalPage,
  ssmScenario,
  takesOver,
  underLoad,
  unplannedOutage,
  writeOutage,
} from 'haywire/ssm'

// Cisco does not document this case (SSM-55). There is no fencing, so we expect the server to step down by itself as
// soon as it resumes.
export default ssmScenario(
  'ssm/freeze-of-the-active',
  {
    title: 'Active server frozen: the standby takes over, the old active steps down on resume and can take over again',
    long: true,
    covers: [],
    checks: [
      ...underLoad,
      'outage-shorter-than-bound',
      'views-agree',
      'cluster-converges',
      'no-write-refused-in-service',
    ],
    limits: { outageMs: unplannedOutage, letGoMs: letGo, writeStallMs: writeOutage },
    limit: '8min',
    needs: ['workload', 'recorder', 'root-shell', 'freezer'],
    expectedLines: guardGivesUp,
  },
  async ssm => {
    const { cluster, story } = ssm
    const frozen = await ssm.active()
    const survivor = cluster.otherThan(frozen)

    story.stage('steady')
    await ssm.expectStatus(frozen, masterOf(survivor))
    await ssm.expectPage(normalPage(cluster, frozen))

    story.stage('fault')
    await using freeze = await cluster.inject(freezeNode(frozen))
    story.stage('observe')
    await ssm.expectVipServedBy(survivor, { within: ssm.timeouts.takeover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the surviving server'),
      { within: ssm.timeouts.service },
    )
    await ssm.expectPage(degradedPage(cluster, survivor), { within: ssm.timeouts.view })
    await ssm.expectStatus(survivor, masterAlone(frozen), { within: ssm.timeouts.page })

    story.stage('heal')
    await freeze.heal()
    story.stage('settle')
    await ssm.expectVipServedBy(survivor, { for: '5s' })
    await ssm.expectFollows(frozen, survivor)
    await ssm.expectNoGui(frozen)

    await takesOver(ssm, frozen, haStop)
  },
)
