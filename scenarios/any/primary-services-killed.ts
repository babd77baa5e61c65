// Each service of the primary is killed in turn.
import { scenario } from 'haywire'

export default scenario(
  {
    title: 'Services of the primary are killed: the cluster recovers, no split brain',
    needs: ['root-shell', 'services'],
    disruption: { failure: 'degraded' },
    systems: ['generic'],
  },
  async t => {
    for (const service of t.services) {
      const kill = t.killService(await t.primary(), service)
      await using fault = await t.cluster.inject(kill)
      await fault.hold(t.detectionTime, t.signal, { until: 'failover' })

      await fault.heal()
      await t.expectHealthy()
      await t.expectServed(t.cluster.nodes)
    }
  },
)
