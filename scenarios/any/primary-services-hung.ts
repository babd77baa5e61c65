// Each service of the primary hangs in turn: it keeps its connections, does not respond, and later resumes.
import { scenario } from 'haywire'

export default scenario(
  {
    title: 'Services of the primary hang and resume: clients are served, no data loss',
    needs: ['root-shell', 'services'],
    disruption: { failure: 'degraded' },
    systems: ['generic'],
  },
  async t => {
    for (const service of t.services) {
      const hang = t.pauseService(await t.primary(), service)
      await using fault = await t.cluster.inject(hang)
      await fault.hold(t.detectionTime, t.signal, { until: 'failover' })

      await fault.heal()
      await t.expectHealthy()
      await t.expectServed(t.cluster.nodes)
    }
  },
)
