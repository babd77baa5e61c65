// An account synchronizes with Cisco Software Central manually and on schedule, on either server. If Central refuses or
// is down, no success is reported and the rest of the service keeps working. With the user's own account,
// only the manual synchronizations run: Haywire changes no schedule and cannot make Cisco fail.
import { scenario } from 'haywire'
import {
  centralBehaviour,
  failOverAndBack,
  haStop,
  hostLate,
  masterOf,
  plannedOutage,
  type Ssm,
  type Synchronized,
} from 'haywire/ssm'

const failed = 'Synchronization Failed'

export default scenario(
  {
    system: 'ssm',
    title: 'Synchronization with Cisco Software Central: works before and after a failover, no false success',
    needs: ['local-account', 'cisco-login'],
    uses: ['surroundings'],
    disruption: 'procedure',
    checks: [
      'no-automatic-failback',
      'consistent-status',
      'replication-runs-from-active-to-standby',
      'cluster-converges',
      'console-as-documented',
      'gui-as-documented',
      'accounts-as-documented',
      'licensing-as-documented',
      'outage-within-limit',
      'every-fault-proven-and-healed',
    ],
    limits: { outageMs: plannedOutage, hostLateMs: hostLate },
    changes: [
      {
        fact: '^synchronization-page: ',
        part: String.raw`\d{4}-\w{3}-\d\d \d\d:\d\d:\d\d.*$`,
        why: 'the scenario synchronizes an account',
      },
    ],
    covers: ['SSM-07', 'SSM-18', 'SSM-32'],
    timeout: '8min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const { licensing } = ssm
    if (cluster.target.licensing) return withOwnAccount(ssm)
    const first = await ssm.active()
    const second = cluster.otherThan(first)
    const account = `SYNCHRONIZED ${ssm.unique}`

    t.stage('steady')
    await ssm.createAccount({ name: account, virtualAccount: 'TEST123' })
    await ssm.expectAccount(account, 'Active')
    await licensing.expectSynchronization(account, { last: '--', due: '--', alert: '' }, { rows: ['SSM-07'] })
    await licensing.synchronize(account)
    const byHand = await licensing.expectSynchronized(account, { within: ssm.timeouts.page, rows: ['SSM-07'] })
    const next = new Date(Date.now() + 3000)
    await licensing.schedule(account, 30, next)
    const onSchedule = await licensing.expectSynchronized(account, {
      after: byHand,
      within: ssm.timeouts.page,
      rows: ['SSM-07'],
    })
    await licensing.expectSchedule(account, 30, next, { within: ssm.timeouts.page, rows: ['SSM-07'] })
    await licensing.expectSynchronized(account, { after: byHand, once: true })

    // The takeover must work while Cisco Software Central is down.
    t.stage('fault')
    await using away = await cluster.inject(centralBehaviour({ is: 'away' }))
    const failover = await cluster.inject(haStop(first))
    t.stage('observe')
    await ssm.expectVipServedBy(second, { within: ssm.timeouts.handover })
    await licensing.expectSchedule(account, 30, next, { within: ssm.timeouts.page })
    await licensing.expectSynchronization(
      account,
      { last: onSchedule?.last ?? '', alert: 'Synchronization Successful' },
      { within: ssm.timeouts.page, rows: ['SSM-18'] },
    )
    await expectNothingClaimed(onSchedule)
    t.stage('heal')
    await away.heal()
    await licensing.synchronize(account)
    const afterwards = await licensing.expectSynchronized(account, {
      after: onSchedule,
      within: ssm.timeouts.page,
      rows: ['SSM-18'],
    })

    t.stage('fault')
    await using refusal = await cluster.inject(centralBehaviour({ is: 'refuse' }))
    t.stage('observe')
    await expectNothingClaimed(afterwards)
    await ssm.expectVipServedBy(second, {})
    t.stage('heal')
    await refusal.heal()
    await licensing.synchronize(account)
    const again = await licensing.expectSynchronized(account, { after: afterwards, within: ssm.timeouts.page })
    // A schedule can be changed while the standby is down, too.
    const sooner = new Date(Date.now() + 3000)
    await licensing.schedule(account, 7, sooner)
    const last = await licensing.expectSynchronized(account, { after: again, within: ssm.timeouts.page })

    t.stage('heal')
    await failover.heal()
    t.stage('settle')
    await ssm.expectStatus(second, masterOf(first), { within: ssm.timeouts.rejoin })
    await ssm.expectHealthy(second)
    t.stage('fault')
    await using fallback = await cluster.inject(haStop(second))
    t.stage('observe')
    await ssm.expectVipServedBy(first, { within: ssm.timeouts.handover })
    await licensing.expectSchedule(account, 7, sooner, { within: ssm.timeouts.page })
    await licensing.expectSynchronized(account, { after: again, once: true })
    t.stage('heal')
    await fallback.heal()
    t.stage('settle')
    await ssm.expectStatus(first, masterOf(second), { within: ssm.timeouts.rejoin })
    await licensing.expectSynchronization(
      account,
      { last: last?.last ?? '', alert: 'Synchronization Successful' },
      { within: ssm.timeouts.page, rows: ['SSM-32'] },
    )
    await licensing.synchronize(account)
    await licensing.expectSynchronized(account, { after: last, within: ssm.timeouts.page, rows: ['SSM-32'] })

    /** Expects a failed synchronization to keep the previous time and raise an alert. */
    async function expectNothingClaimed(before: Synchronized | undefined): Promise<void> {
      await licensing.synchronize(account)
      await licensing.expectSynchronization(
        account,
        { last: before?.last ?? '', alert: failed },
        { within: ssm.timeouts.page },
      )
      await licensing.expectAlert(account, failed)
    }
  },
)

async function withOwnAccount(ssm: Ssm): Promise<void> {
  const { own } = ssm.licensing
  const first = await ssm.active()

  ssm.story.stage('steady')
  let synchronized = await own.expectSynchronizes({ baseline: true })
  await own.expectDue(synchronized)

  const synchronizeAgain = async (rows: string[]): Promise<void> => {
    await own.expectStillSynchronized(synchronized?.last)
    synchronized = await own.expectSynchronizes({ rows })
  }
  await failOverAndBack(ssm, first, {
    afterFailover: () => synchronizeAgain(['SSM-18']),
    afterFailback: () => own.expectStillSynchronized(synchronized?.last),
  })
  await synchronizeAgain(['SSM-32'])
}
