// HA is stopped on the active server while it waits for Cisco Software Central: the new active server does not report
// that synchronization as done, and performs it on request.
import { scenario } from 'haywire'
import { centralBehaviour, haStop, hostLate, masterOf, plannedOutage } from 'haywire/ssm'

/** Delay until the schedule is due. The failover must be over by then. */
const dueInMs = 20_000
/** Longer than an HA stop takes to end the web application, and shorter than SSM's 20 s timeout for the answer. */
const slow = { is: 'slow', seconds: 15 } as const

export default scenario(
  {
    system: 'ssm',
    title: 'Failover during a synchronization: account unchanged, manual and scheduled synchronizations still work',
    needs: ['accounts', 'surroundings'],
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
    covers: ['SSM-18'],
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const { licensing } = ssm
    const first = await ssm.active()
    const second = cluster.otherThan(first)
    const [account, scheduled, due] = [`INTERRUPTED ${ssm.unique}`, `SCHEDULED ${ssm.unique}`, `DUE ${ssm.unique}`]

    t.stage('steady')
    for (const name of [account, scheduled, due]) {
      await ssm.createAccount({ name, virtualAccount: 'TEST123' })
      await ssm.expectAccount(name, 'Active')
    }
    await licensing.synchronize(account)
    const before = await licensing.expectSynchronized(account, { within: ssm.timeouts.page })

    t.stage('fault')
    await using late = await cluster.inject(centralBehaviour(slow))
    const later = new Date(Date.now() + dueInMs)
    await licensing.schedule(scheduled, 30, later)
    const asked = performance.now()
    const soon = new Date(Date.now() + 1000)
    await licensing.schedule(due, 30, soon)
    await licensing.synchronize(account)
    await licensing.expectSynchronization(account, { last: before?.last ?? '', alert: 'Synchronization In Progress' })
    await licensing.expectSynchronization(due, { alert: 'Synchronization In Progress' }, { within: '5s' })
    await using failover = await cluster.inject(haStop(first), { atOnce: true })
    if (performance.now() - asked > slow.seconds * 1000)
      throw new Error(
        `HA stopped too late to interrupt the synchronization: Cisco Software Central answers after ${slow.seconds} s`,
      )
    if (Date.now() > later.getTime())
      throw new Error(
        `HA stopped too late: the schedule was due after ${dueInMs / 1000} s, so the first server may have started it`,
      )
    t.stage('observe')
    await ssm.expectVipServedBy(second, { within: ssm.timeouts.handover })
    // Watch for longer than Central takes to answer. The server that asked is gone, so the answer must have no effect.
    await licensing.expectSynchronization(
      account,
      { last: before?.last ?? '', alert: 'Synchronization Successful' },
      { within: ssm.timeouts.page },
    )
    await licensing.expectSynchronization(
      account,
      { last: before?.last ?? '', alert: 'Synchronization Successful' },
      { for: '15s' },
    )
    await licensing.expectDueAgain(due, { after: soon, withinMinutes: 5 })
    // Otherwise its retry would replace the certificate during a later scenario.
    await ssm.deleteAccount(due)
    // The new active server runs the schedule that was set on its peer.
    await licensing.expectSynchronized(scheduled, { within: ssm.timeouts.service })
    await licensing.expectSchedule(scheduled, 30, later, { within: ssm.timeouts.page })
    await licensing.synchronize(account)
    await licensing.expectSynchronization(account, { alert: 'Synchronization In Progress' })
    await licensing.expectSynchronized(account, { after: before, within: ssm.timeouts.service, rows: ['SSM-18'] })

    t.stage('heal')
    await late.heal()
    await failover.heal()
    t.stage('settle')
    await ssm.expectStatus(second, masterOf(first), { within: ssm.timeouts.rejoin })
    // The rejoining server had this account, which was deleted while it was down.
    await ssm.expectAccount(due, 'not listed')
  },
)
