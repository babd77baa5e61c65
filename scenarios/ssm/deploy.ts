// Deploys a cluster as Cisco documents it, from a server with accounts and a fresh installation: generate keys,
// provision the standby, deploy. Any other order is refused.
import { message, scenario, type ClusterNode } from 'haywire'
import { powerOff } from 'haywire/faults'
import {
  cardTaken,
  deploy,
  deployedFromTo,
  expectRefusal,
  generateKeys,
  haStop,
  hostLate,
  masterOf,
  normalPage,
  notEnabled,
  provision,
  reinstallSecond,
} from 'haywire/ssm'

const commands = [
  'ha_cluster_start',
  'ha_cluster_stop',
  'ha_deploy',
  'ha_generatekeys',
  'ha_provision_standby',
  'ha_status',
  'ha_teardown',
]

export default scenario(
  {
    system: 'ssm',
    title: 'Cluster deployed from a stand-alone and a new server: only the documented order works, accounts are kept',
    needs: ['accounts', 'reinstall'],
    disruption: 'procedure',
    checks: [
      'console-as-documented',
      'gui-as-documented',
      'accounts-as-documented',
      'every-fault-proven-and-healed',
      'no-leaked-state',
    ],
    exemptions: [
      {
        checks: ['no-split-brain'],
        during: 'preparation',
        why: message(
          'exemption.stand-alone',
          'after a teardown, each server is stand-alone and has a writable database',
        ),
      },
      {
        checks: ['cluster-converges'],
        during: 'fault',
        why: message('exemption.no-wait', 'the procedure does not wait for a healthy cluster after each step'),
      },
    ],
    limits: { hostLateMs: hostLate },
    expectedLines: cardTaken,
    covers: ['SSM-01', 'SSM-52'],
    timeout: '13min',
    destroys: 'for a while',
  },
  async t => {
    const { ssm, cluster } = t
    const { first, second } = deployedFromTo(ssm)
    const [account, later] = [`KEPT ${ssm.unique}`, `LATER ${ssm.unique}`]

    t.stage('steady')
    await ssm.createAccount({ name: account, virtualAccount: 'TEST123' })
    await ssm.expectAccount(account, 'Active')
    for (const node of [first, second]) await ssm.expectCompletions(node, 'ha_', commands, { rows: ['SSM-01'] })

    t.stage('observe')
    await ssm.tearDown(second, [])
    await ssm.tearDown(first, [])
    await expectRefusal(ssm, second, {
      ...provision('no key'),
      called: 'ha_provision_standby',
      why: 'this server has been part of an HA cluster and cannot be used in one again',
      rows: ['SSM-52'],
    })
    await ssm.expectStatus(second, notEnabled, { rows: ['SSM-52'] })

    await reinstallSecond(ssm)
    await ssm.expectAccount(account, 'not listed', { on: second, within: ssm.timeouts.page })

    await expectRefusal(ssm, first, {
      command: 'ha_deploy',
      called: 'ha_deploy before ha_generatekeys',
      why: 'there are no keys; run ha_generatekeys first',
      rows: ['SSM-01'],
    })
    const key = await generateKeys(ssm, ['SSM-01'])
    await expectRefusal(ssm, first, {
      command: 'ha_deploy',
      called: 'ha_deploy before ha_provision_standby',
      why: 'secondary-node does not accept the keys of this server; run ha_provision_standby there first',
      rows: ['SSM-01'],
    })
    await expectRefusal(ssm, second, {
      command: 'ha_deploy',
      called: 'ha_deploy on the wrong server',
      why: 'this is secondary-node; it is done on primary-node',
      rows: ['SSM-01'],
    })
    await expectRefusal(ssm, second, {
      ...provision('no key'),
      called: 'ha_provision_standby without a key',
      why: 'that is no public key; nothing was changed',
      rows: ['SSM-01'],
    })
    // The refused commands changed nothing.
    await ssm.expectAccount(account, 'Active', { on: first, rows: ['SSM-01'] })
    for (const node of [first, second]) await ssm.expectStatus(node, notEnabled, { rows: ['SSM-01'] })

    await deploy(ssm, key, ['SSM-01'])
    await ssm.expectPage(normalPage(cluster, first), { within: ssm.timeouts.view, rows: ['SSM-01'] })
    await ssm.expectAccount(account, 'Active', { rows: ['SSM-01'] })

    // The new cluster works: it accepts an account, and its standby takes over with both accounts.
    await ssm.createAccount({ name: later, virtualAccount: 'TEST123' })
    await ssm.expectAccount(later, 'Active')
    // Wait about as long as an operator would, so that the standby is eligible for promotion (containers/ssm/README.md,
    // "promotable again").
    await ssm.expectVipServedBy(first, { for: '4s' })
    await handOver(first, second)

    // The cluster also survives a reboot: everything it needs starts at boot.
    t.stage('fault')
    await using loss = await cluster.inject(powerOff(first))
    t.stage('heal')
    await loss.heal()
    t.stage('settle')
    await ssm.expectFollows(first, second)
    // Again, wait until the standby is eligible for promotion.
    await ssm.expectVipServedBy(second, { for: '4s' })
    await handOver(second, first)

    async function handOver(from: ClusterNode, to: ClusterNode): Promise<void> {
      t.stage('fault')
      await using stopped = await cluster.inject(haStop(from))
      t.stage('observe')
      await ssm.expectVipServedBy(to, { within: ssm.timeouts.handover })
      for (const name of [account, later]) await ssm.expectAccount(name, 'Active', { within: ssm.timeouts.page })
      t.stage('heal')
      await stopped.heal()
      t.stage('settle')
      await ssm.expectStatus(to, masterOf(from), { within: ssm.timeouts.rejoin })
    }
  },
)
