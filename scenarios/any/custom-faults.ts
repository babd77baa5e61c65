// Each fault that the target file defines under `faults` hits its `victim` or the primary, one after the other.
import { scenario } from 'haywire'
import { targetFault, targetFaultNames, targetFaultVictim } from 'haywire/faults'

export default scenario(
  {
    title: "The target file's own faults hit the primary: service continues, no data loss",
    needs: ['target-faults'],
    disruption: { failure: 'degraded' },
    systems: ['generic'],
  },
  async t => {
    for (const name of targetFaultNames(t.cluster)) {
      const primary = await t.primary()
      await t.expectServed([primary])

      const victim = targetFaultVictim(name, t.cluster) ?? primary
      await using fault = await t.cluster.inject(targetFault(name, victim, t.cluster))
      // Some faults cause a failover and others must not, so any node may be the one that serves.
      await fault.hold(t.detectionTime, t.signal, { until: 'failover' })
      await t.expectServed(t.cluster.nodes)

      await fault.heal()
      await t.expectHealthy()
    }
  },
)
