// Tears down a cluster as Cisco documents it, the second server first. Each server keeps its data and serves on its own
// address.
import { scenario, type ClusterNode } from 'haywire'
import { powerOff } from 'haywire/faults'
import {
  degradedPage,
  hostLate,
  masterAlone,
  masterOf,
  normalPage,
  notEnabled,
  slaveOf,
  standAloneServers,
  type Synchronized,
} from 'haywire/ssm'

const title = 'Smart Software Manager On-Prem'
const product = 'annanr-39'
const tilesWithoutHa = [
  'Access Management',
  'Security',
  'Accounts',
  'Settings',
  'API Toolkit',
  'Support Center',
  'Synchronization',
  'Network',
  'Users',
]

export default scenario(
  {
    system: 'ssm',
    title: 'Teardown: each server becomes stand-alone and keeps its accounts, its peer is unaffected',
    uses: ['accounts', 'surroundings', 'power'],
    disruption: 'procedure',
    checks: ['console-as-documented', 'gui-as-documented', 'accounts-as-documented', 'licensing-as-documented'],
    exemptions: [standAloneServers],
    limits: { hostLateMs: hostLate },
    covers: ['SSM-47', 'SSM-48', 'SSM-49', 'SSM-50', 'SSM-51', 'SSM-53', 'SSM-54', 'SSM-56'],
    timeout: '9min',
    destroys: 'for good',
  },
  async t => {
    const { ssm, cluster } = t
    const first = await ssm.active()
    const second = cluster.otherThan(first)
    const [before, between] = [`BEFORE ${ssm.unique}`, `BETWEEN ${ssm.unique}`]

    t.stage('steady')
    await ssm.createAccount({ name: before, virtualAccount: 'TEST123' })
    await ssm.expectAccount(before, 'Active')
    if (cluster.target.surroundings) await ssm.licensing.deregister(ssm.licensing.product(product))
    const synchronized = cluster.target.surroundings ? await synchronizedOnce() : undefined
    const [own] = cluster.target.licensing ? await ssm.licensing.inventory.read() : []

    t.stage('observe')
    for (const answer of ['no', 'YES', '']) await ssm.expectNoTeardown(second, answer, ['SSM-48'])
    await ssm.expectStatus(second, slaveOf(first), { rows: ['SSM-48'] })
    await ssm.expectStatus(first, masterOf(second), { rows: ['SSM-48'] })
    await ssm.expectPage(normalPage(cluster, first), { rows: ['SSM-48'] })

    // The active server keeps serving throughout.
    await Promise.all([
      ssm.tearDown(second, ['SSM-47']),
      ssm.expectVipServedBy(first, { for: '15s', rows: ['SSM-50'] }),
    ])
    await ssm.expectVipServedBy(first, { for: '5s', rows: ['SSM-50'] })
    await expectAlone(second, ['SSM-47', 'SSM-49'])
    await ssm.expectAccount(before, 'Active', { on: second, rows: ['SSM-47'] })
    await ssm.expectStatus(first, masterAlone(second), { within: ssm.timeouts.handover, rows: ['SSM-50'] })
    await ssm.expectPage(degradedPage(cluster, first), { within: ssm.timeouts.view, rows: ['SSM-50'] })

    // From here on, changes on one server do not reach the other.
    await ssm.createAccount({ name: between, virtualAccount: 'TEST123' })
    await ssm.expectAccount(between, 'Active', { rows: ['SSM-50'] })
    await ssm.expectAccount(between, 'not listed', { on: second, rows: ['SSM-50'] })
    // Commits must not wait for a standby that no longer exists.
    await ssm.expectNewAccount(
      { name: `ALONE ${ssm.unique}`, virtualAccount: 'TEST123' },
      { on: second, rows: ['SSM-47'] },
    )

    await ssm.tearDown(first, ['SSM-51'])
    // Longer than T2 (the takeover timer) plus a promotion, so a cluster that had survived would have taken over.
    await ssm.expectVipUnserved('gui-as-documented', { for: '20s', rows: ['SSM-54'] })
    await expectAlone(first, ['SSM-51'])
    await ssm.expectAccount(before, 'Active', { on: first, rows: ['SSM-51'] })
    await ssm.expectAccount(between, 'Active', { on: first, rows: ['SSM-51'] })
    await ssm.expectNewAccount(
      { name: `ALONE TOO ${ssm.unique}`, virtualAccount: 'TEST123' },
      { on: first, rows: ['SSM-51'] },
    )
    if (cluster.target.surroundings)
      for (const node of [first, second]) await expectSynchronizedAt(node, synchronized?.last ?? '')
    if (cluster.target.licensing)
      for (const node of [first, second])
        await ssm.licensingOn(node).own.expectStillSynchronized(own?.synchronized, { rows: ['SSM-56'] })
    await expectAlone(second, ['SSM-50'])
    await ssm.expectAccount(before, 'Active', { on: second, rows: ['SSM-50'] })
    if (cluster.target.surroundings) await expectLicensingAlone()
    if (cluster.target.power) await expectAloneAfterABoot(second)

    async function synchronizedOnce(): Promise<Synchronized | undefined> {
      await ssm.licensing.synchronize(before)
      return ssm.licensing.expectSynchronized(before, { within: ssm.timeouts.page })
    }

    /** Each server still shows the synchronization that the cluster performed. */
    async function expectSynchronizedAt(node: ClusterNode, last: string): Promise<void> {
      await ssm
        .licensingOn(node)
        .expectSynchronization(
          before,
          { last, alert: 'Synchronization Successful' },
          { within: ssm.timeouts.page, rows: ['SSM-56'] },
        )
    }

    /** Products now use the first server's own address, under the same rules as the VIP before. */
    async function expectLicensingAlone(): Promise<void> {
      const licensing = ssm.licensingOn(first)
      const annanr39 = licensing.product(product)
      const own = first.address('public')
      const url = licensing.registrationUrl(own)
      const token = await licensing.newToken(before, `products of ${ssm.unique}`)
      await licensing.setHostCommonName(own)
      await licensing.expectCertificate({ hostCommonName: own, synchronizationAsked: true }, { rows: ['SSM-53'] })
      await licensing.expectNotRegistered(annanr39, await licensing.register(annanr39, token, { url }), {
        why: /certificate verify failed/,
        rows: ['SSM-53'],
      })
      await licensing.synchronize(before)
      await licensing.expectSynchronized(before, {
        after: synchronized,
        within: ssm.timeouts.page,
        rows: ['SSM-53'],
      })
      await licensing.expectCertificate(
        { hostCommonName: own, certificateCommonName: own, synchronizationAsked: false },
        { rows: ['SSM-53'] },
      )
      await licensing.register(annanr39, token, { url })
      await licensing.expectProduct(
        annanr39,
        { status: 'REGISTERED', instanceName: product, transport: 'Transport Gateway' },
        { rows: ['SSM-53'] },
      )
      await licensing.expectInstances(before, [{ name: product, productType: 'SDNMGMT' }], { rows: ['SSM-53'] })
    }

    /** A server stays stand-alone after a reboot. */
    async function expectAloneAfterABoot(node: ClusterNode): Promise<void> {
      t.stage('fault')
      await using loss = await cluster.inject(powerOff(node))
      t.stage('heal')
      await loss.heal()
      t.stage('settle')
      await ssm.expectAccount(before, 'Active', { on: node, within: ssm.timeouts.service })
      await expectAlone(node, ['SSM-49'])
    }

    async function expectAlone(node: ClusterNode, rows: string[]): Promise<void> {
      await ssm.expectStatus(node, notEnabled, { rows })
      await ssm.expectWorkspace({ title, tiles: tilesWithoutHa }, { on: node, within: ssm.timeouts.page, rows })
      await ssm.expectNetwork({ state: 'Connected', link: 'Edit Interface' }, { on: node, rows })
    }
  },
)
