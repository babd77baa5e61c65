// The active server is torn down first, against the documented order, and the standby takes over. That server then
// loses power in the middle of its own teardown.
import { scenario, type ClusterNode } from 'haywire'
import { powerOff } from 'haywire/faults'
import {
  cardTaken,
  degradedPage,
  deploy,
  generateKeys,
  hostLate,
  masterAlone,
  normalPage,
  notEnabled,
  reinstallSecond,
  standAloneServers,
} from 'haywire/ssm'

// Cisco's document tears down the standby first, with no faults. We expect the same outcome here: one server serves,
// each keeps its data, and an interrupted teardown can be repeated.
export default scenario(
  {
    system: 'ssm',
    title: 'Failover and power loss during teardowns: no data loss, no server left half in a cluster',
    needs: ['accounts', 'reinstall', 'power'],
    disruption: 'procedure',
    checks: ['console-as-documented', 'gui-as-documented', 'accounts-as-documented', 'every-fault-proven-and-healed'],
    exemptions: [standAloneServers],
    limits: { hostLateMs: hostLate },
    expectedLines: cardTaken,
    timeout: '6min',
    destroys: 'for a while',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const first = await ssm.active()
    const second = cluster.otherThan(first)
    const [before, between] = [`KNOWN TO BOTH ${ssm.unique}`, `KNOWN TO ONE ${ssm.unique}`]

    t.stage('steady')
    await ssm.createAccount({ name: before, virtualAccount: 'TEST123' })
    await ssm.expectAccount(before, 'Active')

    t.stage('observe')
    await Promise.all([ssm.tearDown(first, []), ssm.expectVipServedBy(second, { within: ssm.timeouts.handover })])
    await ssm.expectVipServedBy(second, { for: '10s' })
    await ssm.expectStatus(second, masterAlone(first), { within: ssm.timeouts.handover })
    await ssm.expectPage(degradedPage(cluster, second), { within: ssm.timeouts.view })
    await ssm.expectAccount(before, 'Active')
    await expectAlone(first)
    await ssm.expectAccount(before, 'Active', { on: first })
    await ssm.createAccount({ name: between, virtualAccount: 'TEST123' })
    await ssm.expectAccount(between, 'Active')
    await ssm.expectAccount(between, 'not listed', { on: first })

    t.stage('fault')
    const loss = await ssm.tearDownCutOff(second, async () => {
      // Pacemaker has started to stop its resources, so most of the teardown is still to come.
      await ssm.expectVipUnserved('gui-as-documented', { within: ssm.timeouts.handover })
      return cluster.inject(powerOff(second), { atOnce: true })
    })
    t.stage('heal')
    await loss.heal()
    t.stage('settle')
    await ssm.tearDown(second, [])
    await expectAlone(second)
    for (const account of [before, between]) await ssm.expectAccount(account, 'Active', { on: second })
    await expectAlone(first)
    await ssm.expectVipUnserved('gui-as-documented', { for: '20s' })

    // The two servers can still form a new cluster.
    await reinstallSecond(ssm)
    await deploy(ssm, await generateKeys(ssm, []), [])
    await ssm.expectAccount(before, 'Active')
    await ssm.expectPage(normalPage(cluster, await ssm.active()), { within: ssm.timeouts.view })

    async function expectAlone(node: ClusterNode): Promise<void> {
      await ssm.expectStatus(node, notEnabled)
      await ssm.expectNetwork({ state: 'Connected', link: 'Edit Interface' }, { on: node, within: ssm.timeouts.page })
    }
  },
)
