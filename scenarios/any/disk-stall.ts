// Writes to the primary's data disk hang, and then work again. The primary can store nothing, so others must serve.
import { message, othersThan, scenario } from 'haywire'
import { diskStall } from 'haywire/faults'

export default scenario(
  {
    title: 'Disk stalls on the primary: clients are served, no data loss',
    needs: ['root-shell', 'data-disks', 'second-node'],
    systems: ['generic'],
    disruption: { failure: 'degraded' },
  },
  async t => {
    const primary = await t.primary()

    await using fault = await t.cluster.inject(diskStall(primary))
    await t.step(message('step.cluster-left-to-itself', 'wait {time} without intervening', { time: '30s' }), () =>
      fault.hold('30s', t.signal, { until: 'failover' }),
    )
    await t.expectServed(othersThan(primary, t.cluster))

    await fault.heal()
    await t.expectHealthy()
  },
)
