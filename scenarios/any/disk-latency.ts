// Every read and write of the primary's data disk takes 100 ms longer, as on a storage array that is overloaded.
import { message, scenario } from 'haywire'
import { diskLatency } from 'haywire/faults'

export default scenario(
  {
    title: 'Slow disk on the primary: clients are served, no data loss',
    needs: ['root-shell', 'own-kernel', 'database-disk'],
    disruption: { failure: 'degraded' },
    systems: ['generic'],
  },
  async t => {
    const primary = await t.primary()

    await using fault = await t.cluster.inject(diskLatency(primary, '100ms'))
    await t.step(
      message('step.cluster-left-to-itself', 'wait {time} without intervening', { time: t.detectionTime }),
      () => fault.hold(t.detectionTime, t.signal, { until: 'failover' }),
    )
    await t.expectServed(t.cluster.nodes)

    await fault.heal()
    await t.expectHealthy()
  },
)
