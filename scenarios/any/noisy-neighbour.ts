// A noisy neighbour starves the primary of CPU, then disk bandwidth, then memory. Memory comes last, because a lack of
// it also keeps the disk busy.
import { message, scenario } from 'haywire'
import { diskTraffic, limitMemory, throttleCpu } from 'haywire/faults'

export default scenario(
  {
    title: 'Noisy neighbour starves the primary of CPU, disk and memory: clients are served, no data loss',
    needs: ['root-shell', 'python', 'quotas', 'own-memory'],
    disruption: { failure: 'degraded' },
    eachPrimary: true,
    systems: ['generic'],
  },
  async t => {
    const shortages = [
      () => t.primary().then(throttleCpu),
      () => t.primary().then(diskTraffic),
      () => t.primary().then(primary => limitMemory(primary, 10)),
    ]
    for (const shortage of shortages) {
      await using fault = await t.cluster.inject(await shortage())
      await t.step(
        message('step.cluster-left-to-itself', 'wait {time} without intervening', { time: t.detectionTime }),
        () => fault.hold(t.detectionTime, t.signal, { until: 'failover' }),
      )
      await t.expectServed(t.cluster.nodes)

      await fault.heal()
      await t.expectHealthy()
    }
  },
)
