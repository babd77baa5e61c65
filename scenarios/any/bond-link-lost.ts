// Each node loses the active link of each bond in turn. The other link takes over, so nobody should notice.
import { scenario } from 'haywire'
import { bondedNetworks, bondLinkDown } from 'haywire/faults'

export default scenario(
  {
    title: 'Each node in turn loses one link of a bond: no failover, no outage',
    needs: ['root-shell', 'own-kernel'],
    disruption: { failure: 'degraded', primary: 'stays' },
    systems: ['generic'],
  },
  async t => {
    const primary = await t.primary()
    const others = t.cluster.dataNodes.filter(({ name }) => name !== primary.name)
    for (const node of [primary, ...others])
      for (const network of await bondedNetworks(t, node)) {
        t.stage('fault')
        await using loss = await t.cluster.inject(bondLinkDown(node, network))
        t.stage('observe')
        await t.expectPrimaryStays(primary)
        await t.expectServed([primary])

        t.stage('heal')
        await loss.heal()
      }
    t.stage('settle')
    await t.expectHealthy()
  },
)
