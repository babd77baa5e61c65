// Local accounts, product instances, licence counts and synchronization times are read before a failover, after it and
// after the failback. On a real cluster it changes none of them.
import { convergence, failOverAndBack, hostLate, plannedOutage, ssmScenario } from 'haywire/ssm'

export default ssmScenario(
  'ssm/licence-sync',
  {
    title: 'Licence sync: accounts, product instances and licence usage survive failover and failback',
    covers: ['SSM-46'],
    checks: [
      'cluster-converges',
      'console-as-documented',
      'gui-as-documented',
      'standby-serves-no-gui',
      'licences-survive',
      'outage-shorter-than-bound',
      'every-fault-proven-and-healed',
    ],
    limits: { outageMs: plannedOutage, convergenceMs: convergence, hostLateMs: hostLate },
    limit: '8min',
    needs: ['licences-in-use'],
    uses: ['recorder'],
  },
  async ssm => {
    const { cluster, story, licensing } = ssm
    const first = await ssm.active()
    // A twin starts without accounts.
    const product = cluster.target.surroundings?.products[0]
    const account = product && `COMPARED ${ssm.unique}`

    story.stage('steady')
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
