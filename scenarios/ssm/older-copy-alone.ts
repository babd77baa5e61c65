// The standby is lost, the active server goes on alone and is lost as well; then only the standby comes back. What was
// acknowledged meanwhile is not in its copy.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { cardTaken, masterAlone, masterOf, ssmScenario, underLoad, writeOutage } from 'haywire/ssm'

// An operator demands that accounts do not disappear without a word: the older copy refuses to serve until its peer (or
// an operator's own decision) says otherwise.
export default ssmScenario(
  'ssm/older-copy-alone',
  {
    title: 'A server that comes back alone with the older copy does not serve it',
    long: true,
    covers: [],
    checks: [...underLoad, 'nothing-stale-promoted', 'no-write-refused-in-service'],
    limits: { writeStallMs: writeOutage },
    limit: '6min',
    needs: ['power'],
    uses: ['workload', 'recorder'],
    expectedLines: cardTaken,
  },
  async ssm => {
    const { cluster, story } = ssm
    const newer = await ssm.active()
    const older = cluster.otherThan(newer)

    story.stage('steady')
    await ssm.expectStatus(newer, masterOf(older))
    await ssm.expectVipServedBy(newer, { for: '3s' })

    story.stage('fault')
    await using first = await cluster.inject(powerOff(older))
    story.stage('observe')
    await ssm.expectStatus(newer, masterAlone(older), { within: ssm.patience.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.patience.writing },
    )
    story.stage('fault')
    await using second = await cluster.inject(powerOff(newer))
    story.stage('heal')
    await first.heal()
    story.stage('observe')
    await ssm.expectVipUnserved('nothing-stale-promoted', { for: ssm.patience.alone })

    story.stage('heal')
    await second.heal()
    story.stage('settle')
    await ssm.expectVipServedBy(newer, { within: ssm.patience.rejoin })
    await ssm.expectFollows(older, newer)
  },
)
