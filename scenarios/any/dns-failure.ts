// DNS stops answering on all nodes, and then gives wrong answers. The service must not depend on it.
import { scenario } from 'haywire'
import { breakDns } from 'haywire/faults'

export default scenario(
  {
    title: 'DNS is down, then gives wrong answers: no failover',
    needs: ['root-shell', 'basic-nft', 'python'],
    disruption: { failure: 'degraded', affects: 'all', primary: 'stays' },
    systems: ['generic'],
  },
  async t => {
    const primary = await t.primary()
    for (const failure of ['gone', 'wrong address'] as const) {
      t.stage('fault')
      await using fault = await t.cluster.injectAll(t.cluster.nodes.map(node => breakDns(node, failure)))
      t.stage('observe')
      await t.expectPrimaryStays(primary)
      await t.expectServed([primary])

      t.stage('heal')
      await fault.heal()
    }
    t.stage('settle')
    await t.expectHealthy()
  },
)
