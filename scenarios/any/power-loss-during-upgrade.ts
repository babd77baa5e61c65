// The primary loses power after one node has been upgraded, so the failover is between different versions.
import { othersThan, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    title: 'Power loss during a rolling upgrade: clients are served, and the upgrade completes',
    needs: ['power', 'upgrade', 'second-node'],
    disruption: { failure: 'node-loss', duringUpgrade: true },
  },
  async t => {
    await t.expectServed(t.cluster.nodes)
    const [first] = await t.upgradeOrder()
    if (!first) return
    await t.upgrade(first)

    const primary = await t.primary()
    const lost = primary === first ? othersThan(first, t.cluster)[0] : primary
    t.stage('fault')
    await using fault = await t.cluster.inject(powerOff(lost))
    t.stage('observe')
    await t.expectServed(othersThan(lost, t.cluster))
    await fault.hold(t.detectionTime, t.signal, { until: 'failover' })
    t.stage('heal')
    await fault.heal()
    t.stage('settle')
    await t.expectHealthy()

    for (const node of await t.upgradeOrder()) if (node !== first) await t.upgrade(node)
    await t.rollBackUpgrades()
    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
