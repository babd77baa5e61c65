// The active server is frozen as a whole, longer than T2, and thawed: it wakes up believing that it is active, while
// the other is.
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

// The documents are silent on it (SSM-55). Nobody fences the frozen server, so an operator demands that it lets go by
// itself as soon as it can think again.
export default ssmScenario(
  'ssm/freeze-of-the-active',
  {
    title:
      'When the active server is frozen the standby serves, and the frozen one lets go as soon as it is thawed, and can take over again',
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
    await ssm.expectVipServedBy(survivor, { within: ssm.patience.takeover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the survivor, alone'),
      { within: ssm.patience.service },
    )
    await ssm.expectPage(degradedPage(cluster, survivor), { within: ssm.patience.view })
    await ssm.expectStatus(survivor, masterAlone(frozen), { within: ssm.patience.page })

    story.stage('heal')
    await freeze.heal()
    story.stage('settle')
    await ssm.expectVipServedBy(survivor, { for: '5s' })
    await ssm.expectFollows(frozen, survivor)
    await ssm.expectNoGui(frozen)

    await takesOver(ssm, frozen, haStop)
  },
)
