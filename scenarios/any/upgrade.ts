// A rolling upgrade: the cluster must keep its guarantees while its nodes run two versions.
import { scenario } from 'haywire'

export default scenario(
  {
    title: 'Rolling upgrade: clients are served, no data loss',
    needs: ['upgrade'],
    disruption: { failure: 'upgrade' },
  },
  async t => {
    // Clients must be connected before the first node is upgraded.
    await t.expectServed(t.cluster.nodes)

    const [first, ...others] = await t.upgradeOrder()
    if (!first) return
    await t.upgrade(first)
    // Nodes with incompatible versions would drop each other within this time. If every node is primary, it watches one
    // that has not been touched, because the upgraded one may restart once more to rejoin.
    const { target } = t.cluster
    const untouched = 'activeActive' in target && target.activeActive ? others.at(-1) : undefined
    await t.expectPrimaryStays(untouched ?? (await t.primary()))
    await t.expectServed(t.cluster.nodes)
    for (const node of others) await t.upgrade(node)
    await t.rollBackUpgrades()

    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
