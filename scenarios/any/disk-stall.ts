// Writes to the primary's data disk hang, and then work again.
import { message, scenario } from 'haywire'
import { diskStall } from 'haywire/faults'

export default scenario(
  {
    title: 'Disk stalls on the primary: clients are served, no data loss',
    needs: ['root-shell', 'data-disks'],
    systems: ['described'],
    disruption: { failure: 'degraded' },
  },
  async t => {
    t.stage('fault')
    await using fault = await t.cluster.inject(diskStall(await t.primary()))
    t.stage('observe')
    // The stalled node may be unable to say whether it is primary. The probes show whether clients are served.
    const time = t.detectionTime
    await t.step(message('step.cluster-left-to-itself', 'wait {time} without intervening', { time }), () =>
      fault.hold(time, t.signal),
    )

    t.stage('heal')
    await fault.heal()
    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
