// Each site loses power in turn, beginning with the primary's. The other sites serve if they are a majority.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    title: 'Each site loses power in turn: a majority serves, a minority stops, no data loss',
    needs: ['power', 'sites', 'quorum-rule'],
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    systems: ['generic'],
  },
  async t => {
    const { nodes } = t.cluster
    await t.expectServed(nodes)

    for (const site of new Set([await t.primary(), ...nodes].map(node => node.site ?? '')))
      await t.step(message('step.site-lost', 'the site {site} loses power', { site }), async () => {
        const survivors = nodes.filter(node => node.site !== site)
        await using loss = await t.cluster.injectAll(nodes.filter(node => node.site === site).map(powerOff))
        if (t.mustServe(survivors)) await t.expectServed(survivors)
        await loss.hold(t.detectionTime, t.signal, { until: 'failover' })

        await loss.heal()
        await t.expectHealthy()
        await t.expectServed(nodes)
      })
  },
)
