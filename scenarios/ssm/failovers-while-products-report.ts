// Two failovers within a minute, the second by power loss, while one product keeps reporting and many others register:
// nothing acknowledged is lost, and nothing is counted twice.
import { scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { haStop, masterOf } from 'haywire/ssm'

/** On top of the account workload. Enough to have registrations in flight at every moment of a failover. */
const registrationsPerSecond = 4

export default scenario(
  {
    system: 'ssm',
    title: 'Planned and unplanned failover within a minute, as products report and register: each licence counted once',
    needs: ['workload', 'recorder', 'surroundings', 'power'],
    // The limit for a power loss applies to both failovers. Other scenarios test the stricter one for a switchover.
    disruption: { failure: 'node-loss', checkSurvivors: false },
    checks: [
      'accounts-as-documented',
      'licensing-as-documented',
      'licences-add-up',
      'no-acknowledged-registration-lost',
    ],
    timeout: '8min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const { licensing } = ssm
    const first = await ssm.active()
    const second = cluster.otherThan(first)
    const [account, crowd] = [`REPORTING ${ssm.unique}`, `REGISTERING ${ssm.unique}`]
    const [reporting, early, late] = [
      licensing.product('annanr-39'),
      licensing.product('cucmpub'),
      licensing.product('cucm-pub-30'),
    ]

    t.stage('steady')
    for (const name of [account, crowd]) {
      await ssm.createAccount({ name, virtualAccount: 'Default' })
      await ssm.expectAccount(name, 'Active')
    }
    const token = await licensing.newToken(account, `products of ${ssm.unique}`)
    await licensing.setHostCommonName(cluster.vip)
    await licensing.synchronize(account)
    await licensing.expectSynchronized(account, { within: ssm.timeouts.page })
    for (const product of [reporting, early, late]) await licensing.deregister(product)
    for (const product of [reporting, early]) {
      await licensing.register(product, token)
      await licensing.expectProduct(product, { status: 'REGISTERED' })
    }
    await licensing.enter(reporting, 'license smart report every 0.5')
    const contacts = await licensing.expectInstances(
      account,
      [reporting, early].map(({ name }) => ({ name })),
    )
    const registering = await licensing.registerAllTheTime(
      crowd,
      await licensing.newToken(crowd, `crowd of ${ssm.unique}`),
      registrationsPerSecond,
    )
    await ssm.expectVipServedBy(first, { for: '3s' })
    await licensing.expectRegistering(registering, { within: ssm.timeouts.writing })

    t.stage('fault')
    // This registration may land before or during the outage. The background registrations cover all of it.
    const began = performance.now()
    const [failover] = await Promise.all([
      cluster.inject(haStop(first), { atOnce: true }),
      licensing.register(late, token),
    ])
    t.stage('observe')
    await ssm.expectVipServedBy(second, { within: ssm.timeouts.handover })
    await licensing.expectEndpoint(second, { within: '5s' })
    await licensing.expectProduct(late, { status: 'REGISTERED' })
    await licensing.expectReports(reporting, { within: ssm.timeouts.service })
    await licensing.expectAddingUp(account, [reporting, early, late], { on: [second], within: ssm.timeouts.page })
    // A server without its standby still stores a product's last contact and a deregistration.
    await licensing.expectContactRenewed(account, early, {
      after: contacts?.find(({ name }) => name === early.name)?.lastContact ?? '',
    })
    await licensing.deregister(early)
    await licensing.expectAddingUp(account, [reporting, late], { on: [second], within: ssm.timeouts.page })
    await licensing.expectRegistering(registering, { within: ssm.timeouts.writing })

    t.stage('heal')
    await failover.heal()
    await ssm.expectStatus(second, masterOf(first), { within: ssm.timeouts.rejoin })
    await ssm.expectHealthy(second)
    t.stage('fault')
    if (performance.now() - began > 60_000)
      throw new Error('the host or the cluster was too slow to start the second failover within a minute of the first')
    const fallback = await cluster.inject(powerOff(second))
    t.stage('observe')
    await ssm.expectVipServedBy(first, { within: ssm.timeouts.takeover })
    await licensing.expectEndpoint(first, { within: '5s' })
    await licensing.expectReports(reporting, { within: ssm.timeouts.service })
    t.stage('heal')
    await fallback.heal()
    t.stage('settle')
    await ssm.expectStatus(first, masterOf(second), { within: ssm.timeouts.rejoin })
    // A report carries the current usage, not the usage at registration.
    const [[licence, count] = ['', 0]] = Object.entries(reporting.licences)
    const busier = { ...reporting, licences: { ...reporting.licences, [licence]: count + 1 } }
    try {
      await licensing.enter(reporting, `license use ${licence} ${count + 1}`)
      await licensing.expectAddingUp(account, [busier, late], { within: ssm.timeouts.page })
    } finally {
      await licensing.enter(reporting, `license use ${licence} ${count}`)
    }
    await licensing.expectAddingUp(account, [reporting, late], { within: ssm.timeouts.page })
    await licensing.enter(reporting, 'license smart report off')
    await licensing.expectRegistering(registering, { within: ssm.timeouts.writing })
    for (const product of [reporting, late]) await licensing.deregister(product)
    await licensing.expectInstances(account, [])
  },
)
