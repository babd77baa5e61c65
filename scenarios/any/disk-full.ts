// The primary's database disk fills up, and is then freed.
import { message, scenario } from 'haywire'
import { diskFull } from 'haywire/faults'

export default scenario(
  {
    title: 'Disk full on the primary: clients are served, no data loss',
    needs: ['root-shell', 'database-disk'],
    disruption: { failure: 'disk-full' },
  },
  async t => {
    await using fault = await t.cluster.inject(diskFull(await t.primary()))
    await t.step(message('step.cluster-left-to-itself', 'wait {time} without intervening', { time: '60s' }), () =>
      fault.hold('60s', t.signal, { until: 'failover' }),
    )
    await t.expectServed(t.cluster.nodes)

    await fault.heal()
    await t.expectHealthy()
  },
)
