// The standby is lost, the active server continues and is then lost too, and only the standby returns. Its database
// lacks the writes acknowledged in between.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { masterAlone, masterOf, writeOutage } from 'haywire/ssm'

const why = message('exemption.stale-server', 'no server may serve while only the one with stale data is up')

// Accounts must not vanish silently, so we expect the stale server not to serve until its peer returns or an operator
// forces it.
export default scenario(
  {
    system: 'ssm',
    title: 'Only the server with stale data returns: it does not serve',
    needs: ['power'],
    disruption: { failure: 'node-loss', affects: 'all' },
    checks: ['nothing-stale-promoted'],
    exemptions: [
      { checks: ['outage-within-limit'], during: 'scenario', why },
      { checks: ['no-recovery-outage', 'no-sporadic-read-errors'], during: 'fault', why },
    ],
    limits: { writeStallMs: writeOutage },
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const newer = await ssm.active()
    const older = cluster.otherThan(newer)

    t.stage('steady')
    await ssm.expectStatus(newer, masterOf(older))
    await ssm.expectVipServedBy(newer, { for: '3s' })

    await using first = await cluster.inject(powerOff(older))
    await ssm.expectStatus(newer, masterAlone(older), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )
    t.stage('fault')
    await using second = await cluster.inject(powerOff(newer))
    t.stage('heal')
    await first.heal()
    t.stage('observe')
    await ssm.expectVipUnserved('nothing-stale-promoted', { for: ssm.timeouts.alone })

    t.stage('heal')
    await second.heal()
    t.stage('settle')
    await ssm.expectVipServedBy(newer, { within: ssm.timeouts.rejoin })
    await ssm.expectFollows(older, newer)
  },
)
