// Local accounts, product instances, licence counts and synchronization times are read before a failover, after it and
// after the failback. On a real cluster it changes none of them.
import { scenario } from 'haywire'
import { failOverAndBack, hostLate, plannedOutage } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Licence sync: accounts, product instances and licence usage survive failover and failback',
    needs: ['licences-in-use'],
    uses: ['recorder'],
    disruption: 'procedure',
    checks: [
      'no-automatic-failback',
      'consistent-status',
      'replication-runs-from-active-to-standby',
      'cluster-converges',
      'console-as-documented',
      'gui-as-documented',
      'standby-serves-no-gui',
      'licences-survive',
      'outage-within-limit',
      'every-fault-proven-and-healed',
    ],
    limits: { outageMs: plannedOutage, hostLateMs: hostLate },
    covers: ['SSM-46'],
    timeout: '8min',
  },
  async t => {
    const { ssm, cluster } = t
    const { licensing } = ssm
    const first = await ssm.active()
    // A twin starts without accounts.
    const product = cluster.target.surroundings?.products[0]
    const account = product && `COMPARED ${ssm.unique}`

    t.stage('steady')
    if (product && account) {
      await ssm.createAccount({ name: account, virtualAccount: 'Default' })
      await licensing.setHostCommonName(cluster.vip)
      await licensing.synchronize(account)
      await licensing.untilSynchronized(account)
      await licensing.deregister(product)
      await licensing.register(product, await licensing.newToken(account, `products of ${ssm.unique}`))
    }
    const before = await licensing.inventory.read(account)

    await failOverAndBack(ssm, first, {
      afterFailover: () => licensing.inventory.expectKept(before),
      afterFailback: () => licensing.inventory.expectKept(before, { rows: ['SSM-46'] }),
    })
    if (product) await licensing.deregister(product)
  },
)
