// Cisco's second demonstration: two products register through the VIP before the failover and two after it. Instances,
// licences and last contacts are unchanged after the fallback. With the user's own product, the certificate stays as
// it is, and that one product takes all the steps.
import { scenario } from 'haywire'
import { addIpv6Address } from 'haywire/faults'
import {
  failOverAndBack,
  hasRoot,
  hostLate,
  plannedOutage,
  productRegistration,
  usageOf,
  type Inventory,
  type Ssm,
} from 'haywire/ssm'

const tabs = [
  'Alerts',
  'Inventory',
  'Convert to Smart Licensing',
  'Reports',
  'Preferences',
  'Activity',
  'General',
  'Licenses',
  'Product Instances',
  'SL Using Policy',
  'Event Log',
]
const stamp = /^\d{4}-[A-Z][a-z]{2}-\d\d \d\d:\d\d:\d\d$/
const registered = {
  status: 'REGISTERED',
  virtualAccount: 'Default',
  authorization: 'OUT OF COMPLIANCE',
  transport: 'Transport Gateway',
}
/** Only one of the document's licences is purchased, so that a product must report both compliance states. */
const purchased = { licence: 'UC Manager Enhanced Plus License (12.x)', count: 5 }
const bought = { purchased: { [purchased.licence]: purchased.count } }
const notice =
  /^Smart Software Licensing: The system is operating with an insufficient number of licenses\..* within \d+ days /
const rows = { failover: ['SSM-43'], rejoin: ['SSM-44'], failback: ['SSM-45'] }

export default scenario(
  {
    system: 'ssm',
    title: 'Products register through the VIP before and after a failover: instances and licences survive the fallback',
    needs: ['local-account', 'product-instance'],
    uses: ['surroundings', 'root-shell', 'recorder'],
    disruption: 'procedure',
    checks: [
      'no-automatic-failback',
      'consistent-status',
      'replication-runs-from-active-to-standby',
      'cluster-converges',
      'console-as-documented',
      'gui-as-documented',
      'standby-serves-no-gui',
      'accounts-as-documented',
      'licensing-as-documented',
      'licences-add-up',
      'licences-survive',
      'outage-within-limit',
      'every-fault-proven-and-healed',
    ],
    limits: { outageMs: plannedOutage, hostLateMs: hostLate },
    covers: [
      'SSM-06',
      'SSM-33',
      'SSM-34',
      'SSM-35',
      'SSM-36',
      'SSM-37',
      'SSM-38',
      'SSM-39',
      'SSM-40',
      'SSM-41',
      'SSM-42',
      'SSM-43',
      'SSM-44',
      'SSM-45',
      'SSM-46',
    ],
  },
  async t => {
    const { ssm, cluster } = t
    const { licensing } = ssm
    if (cluster.target.licensing) return withOwnProduct(ssm)
    const first = await ssm.active()
    const second = cluster.otherThan(first)
    const account = `LICENSED ${ssm.unique}`
    const [annanr39, cucmpub, pi37, cucmPub30] = [
      licensing.product('annanr-39'),
      licensing.product('cucmpub'),
      licensing.product('pi37'),
      licensing.product('cucm-pub-30'),
    ]
    const before = [
      { name: 'annanr-39', productType: 'SDNMGMT', lastContact: stamp, alerts: '' },
      { name: 'cucmpub', productType: 'UCL', lastContact: stamp, alerts: '' },
    ]
    const after = [
      ...before,
      { name: 'pi37', productType: 'SDNMGMT', lastContact: stamp, alerts: '' },
      { name: 'cucm-pub-30', productType: 'UCL', lastContact: stamp, alerts: '' },
    ]

    t.stage('steady')
    await ssm.createAccount({ name: account, virtualAccount: 'Default' })
    await ssm.expectAccount(account, 'Active')
    const token = await licensing.newToken(account, `products of ${ssm.unique}`)
    const all = [annanr39, cucmpub, pi37, cucmPub30]

    // Deregister what earlier scenarios left. The products need a certificate for the VIP to do so.
    await licensing.setHostCommonName(cluster.vip)
    await licensing.synchronize(account)
    const asBefore = await licensing.expectSynchronized(account, { within: ssm.timeouts.page })
    for (const product of all) await licensing.deregister(product)

    const { fqdn } = licensing
    await licensing.setHostCommonName(fqdn)
    await licensing.synchronize(account)
    const earlier = await licensing.expectSynchronized(account, { after: asBefore, within: ssm.timeouts.page })
    await licensing.expectCertificate({
      hostCommonName: fqdn,
      certificateCommonName: fqdn,
      synchronizationAsked: false,
    })
    // A new name enters the certificate only at the next synchronization, so products cannot verify it yet.
    await licensing.setHostCommonName(cluster.vip)
    await licensing.expectCertificate(
      { hostCommonName: cluster.vip, certificateCommonName: fqdn, synchronizationAsked: true },
      { rows: ['SSM-35'] },
    )
    await licensing.expectNotRegistered(annanr39, await licensing.register(annanr39, token), { rows: ['SSM-36'] })
    await licensing.expectInstances(account, [], { rows: ['SSM-36'] })
    await licensing.purchase(account, purchased.licence, purchased.count)
    await licensing.synchronize(account)
    const later = await licensing.expectSynchronized(account, { after: earlier, within: ssm.timeouts.page })
    await licensing.expectCertificate(
      { hostCommonName: cluster.vip, certificateCommonName: cluster.vip, synchronizationAsked: false },
      { rows: ['SSM-35'] },
    )
    if (hasRoot(cluster.target)) {
      // With both IPv4 and IPv6, one address no longer identifies the host, so an FQDN is required.
      t.stage('fault')
      await using two = await cluster.inject(addIpv6Address(first))
      t.stage('observe')
      await licensing.expectCommonNameRefused(cluster.vip, /must be a fully qualified domain name, not an IP address/, {
        rows: ['SSM-34'],
      })
      await licensing.setHostCommonName(fqdn)
      await licensing.expectCertificate(
        { hostCommonName: fqdn, certificateCommonName: cluster.vip, synchronizationAsked: true },
        { rows: ['SSM-34'] },
      )
      t.stage('heal')
      await two.heal()
      await licensing.setHostCommonName(cluster.vip)
    }

    t.stage('steady')
    // The certificate is valid for that host name only, even if another name reaches the same server.
    await licensing.expectNotRegistered(
      annanr39,
      await licensing.register(annanr39, token, { url: licensing.registrationUrl(fqdn) }),
      { rows: ['SSM-33'] },
    )
    await licensing.expectRefused(20)
    await licensing.register(annanr39, token)
    await licensing.expectProduct(
      annanr39,
      { ...registered, instanceName: 'annanr-39', smartAccount: account },
      { rows: ['SSM-33'] },
    )
    await licensing.register(cucmpub, token, { url: licensing.registrationUrl(cluster.vip, '/SmartTransport') })
    await licensing.expectProduct(cucmpub, {
      ...registered,
      instanceName: 'cucmpub',
      usage: {
        [purchased.licence]: { count: 1, status: 'IN COMPLIANCE' },
        'UC Manager Enhanced License (12.x)': { count: 3, status: 'OUT OF COMPLIANCE' },
      },
    })

    const contacts = await licensing.expectInstances(account, before, { tabs, rows: ['SSM-37'] })
    await licensing.expectLicences(account, usageOf([annanr39, cucmpub]), { ...bought, rows: ['SSM-38'] })
    await licensing.expectAddingUp(account, [annanr39, cucmpub], { rows: ['SSM-38'] })
    await licensing.expectAlert(account, 'Insufficient Licenses', { rows: ['SSM-38'] })
    const health = {
      verdict: 'Good',
      sentence: 'Your machine is working well',
      version: /^\d+-\d{6}$/,
      uptime: /^(?:\d+ (?:day|hour|minute)s?|less than a minute)$/,
      cpu: /^\d+ %$/,
      ram: /^\d+ %$/,
      disk: /^\d+ %$/,
      interface: /^\S+$/,
      sent: /^[\d.]+ [KM]B\/s$/,
      received: /^[\d.]+ [KM]B\/s$/,
      users: [/^admin \d\d:\d\d:\d\d$/],
    }
    await ssm.expectSystemHealth(
      { ...health, server: first.name, alerts: ['Insufficient Licenses'] },
      { within: ssm.timeouts.page, rows: ['SSM-06'] },
    )

    let instances: typeof contacts
    let inventory: Inventory = []
    await failOverAndBack(ssm, first, {
      rows,
      async afterFailover() {
        await licensing.expectCertificate(
          { hostCommonName: cluster.vip, certificateCommonName: cluster.vip, synchronizationAsked: false },
          { within: ssm.timeouts.page, rows: ['SSM-33'] },
        )
        await ssm.expectSystemHealth(
          {
            ...health,
            server: second.name,
            alerts: ['The cluster is degraded One of the cluster nodes is offline', 'Insufficient Licenses'],
          },
          { within: ssm.timeouts.page, rows: ['SSM-06'] },
        )
        await licensing.expectRegistrationByPage(
          pi37,
          token,
          { registration: 'Smart agent registered successfully' },
          { rows: ['SSM-39'] },
        )
        await licensing.expectProductPage(
          pi37,
          {
            productName: 'Prime Infrastructure',
            registration: 'Registered',
            authorization: 'Out of Compliance',
            smartAccount: account,
            virtualAccount: 'Default',
            instanceName: 'pi37',
            transport: 'Transport Gateway',
            notice,
          },
          { rows: ['SSM-39'] },
        )
        await licensing.expectTransportForm(
          cucmPub30,
          {
            choices: ['Direct', 'Transport Gateway', 'HTTP/HTTPS Proxy'],
            proxyFields: ['proxy_host', 'proxy_port', 'proxy_user', 'proxy_password'],
            checkbox: 'Do not share my hostname or IP address with Cisco.',
          },
          { rows: ['SSM-41'] },
        )
        await licensing.expectRegistrationByPage(
          cucmPub30,
          token,
          { transport: 'Transport settings saved successfully.', registration: 'Registration completed successfully' },
          { rows: ['SSM-40'] },
        )
        await licensing.expectProductPage(
          cucmPub30,
          {
            registration: 'Registered',
            authorization: 'Out of Compliance',
            instanceName: 'cucm-pub-30',
            exportControlled: 'Allowed',
            licensingMode: 'Enterprise',
            notice,
          },
          { rows: ['SSM-40'] },
        )
        instances = await licensing.expectInstances(account, [...(contacts ?? before), ...after.slice(before.length)], {
          rows: ['SSM-42'],
        })
        await licensing.expectLicences(account, usageOf(all), { ...bought, rows: ['SSM-42'] })
        await licensing.expectAddingUp(account, all, { on: [second], rows: ['SSM-42'] })
        await licensing.purchase(account, purchased.licence, purchased.count + 1)
        await licensing.synchronize(account)
        await licensing.expectSynchronized(account, { after: later, within: ssm.timeouts.page })
        await licensing.expectCentralKnows(account, all, { rows: ['SSM-42'] })
        inventory = await licensing.inventory.read(account)
      },
      async afterFailback() {
        // No product has reported since, so the last contacts must match to the second.
        await licensing.expectInstances(account, instances ?? after, { within: ssm.timeouts.page, rows: ['SSM-46'] })
        await licensing.expectLicences(account, usageOf(all), {
          purchased: { [purchased.licence]: purchased.count + 1 },
          rows: ['SSM-46'],
        })
        await licensing.inventory.expectKept(inventory)
      },
    })
    await ssm.expectSystemHealth(
      { ...health, server: first.name, alerts: ['Insufficient Licenses'] },
      { within: ssm.timeouts.page, rows: ['SSM-06'] },
    )
    await licensing.expectAddingUp(account, all, { within: ssm.timeouts.page, rows: ['SSM-46'] })
    await licensing.expectInstances(account, instances ?? after, { rows: ['SSM-46'] })
    // Registrations from before both switchovers are still valid.
    for (const product of all)
      await licensing.expectContactRenewed(account, product, {
        after: instances?.find(({ name }) => name === product.name)?.lastContact ?? '',
      })
    // A product that registers again remains the same instance, with the same licences.
    await licensing.register(annanr39, token, { again: true })
    await licensing.expectInstances(
      account,
      all.map(({ name }) => ({ name })),
    )
    await licensing.expectAddingUp(account, all)
    for (const product of all) await licensing.deregister(product)
    await licensing.expectInstances(account, [])
  },
)

/** An unregistered product registers before the failover and again after it. A registered one only reports. */
async function withOwnProduct(ssm: Ssm): Promise<void> {
  const { own, inventory } = ssm.licensing
  const first = await ssm.active()

  ssm.story.stage('steady')
  const [account] = await inventory.read()
  const registers = await own.mayRegister(account)
  const without = registers ? account : undefined
  const registration = registers ? await ssm.cluster.inject(productRegistration(own.productName)) : undefined
  await own.expectListed({ baseline: true, rows: ['SSM-37'] })
  await own.expectUsageCounted(without, { baseline: true, rows: ['SSM-38'] })
  await own.expectReports({ baseline: true })
  let before = await inventory.read()

  await failOverAndBack(ssm, first, {
    rows,
    async afterFailover() {
      // Compare first, because a report would restore usage that was lost.
      await inventory.expectKept(before)
      await own.expectReports()
      if (registers) await own.expectRegistersAgain({ rows: ['SSM-39'] })
      await own.expectUsageCounted(without, {})
      before = await inventory.read()
    },
    async afterFailback() {
      await inventory.expectKept(before, { rows: ['SSM-46'] })
      await own.expectReports()
      await own.expectUsageCounted(without, {})
    },
  })
  if (!registration) return
  ssm.story.stage('heal')
  await registration.heal()
  ssm.story.stage('settle')
  await own.expectNotListed()
}
