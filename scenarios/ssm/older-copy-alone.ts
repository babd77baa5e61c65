// The standby is lost, the active server continues and is then lost too, and only the standby returns. Its database
// lacks the writes acknowledged in between.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { cardTaken, masterAlone, masterOf, ssmScenario, underLoad, writeOutage } from 'haywire/ssm'

// Accounts must not vanish silently, so we expect the stale server not to serve until its peer returns or an operator
// forces it.
export default ssmScenario(
  'ssm/older-copy-alone',
  {
    title: 'Only the server with stale data returns: it does not serve',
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
    await ssm.expectStatus(newer, masterAlone(older), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )
    story.stage('fault')
    await using second = await cluster.inject(powerOff(newer))
    story.stage('heal')
    await first.heal()
    story.stage('observe')
    await ssm.expectVipUnserved('nothing-stale-promoted', { for: ssm.timeouts.alone })

    story.stage('heal')
    await second.heal()
    story.stage('settle')
    await ssm.expectVipServedBy(newer, { within: ssm.timeouts.rejoin })
    await ssm.expectFollows(older, newer)
  },
)
