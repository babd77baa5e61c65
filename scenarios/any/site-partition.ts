// Each site is cut off from the others in turn, while clients still reach every node. Only a majority may serve.
import { message, scenario } from 'haywire'

export default scenario(
  {
    title: 'Each site is cut off in turn: only a majority serves, no split brain',
    needs: ['packet-filter', 'sites', 'majority'],
    disruption: { failure: 'partition', affects: 'several', checkSurvivors: false },
    systems: ['generic'],
  },
  async t => {
    const { nodes } = t.cluster
    await t.expectServed(nodes)
    const sites = [...new Set([await t.primary(), ...nodes].map(node => node.site ?? ''))]

    // Two sites can be partitioned in only one way.
    for (const site of sites.length === 2 ? sites.slice(0, 1) : sites)
      await t.step(message('step.site-cut-off', 'the site {site} is cut off', { site }), async () => {
        const inside = nodes.filter(node => node.site === site)
        const outside = nodes.filter(node => node.site !== site)
        await using partition = await t.cluster.injectAll(t.partitionFromPeers(inside))
        for (const side of [inside, outside]) if (t.mustServe(side)) await t.expectServed(side)
        await partition.hold(t.detectionTime, t.signal, { until: 'failover' })

        await partition.heal()
        await t.expectHealthy()
        await t.expectServed(nodes)
      })
  },
)
