// The primary loses power, and another node takes over.
import { othersThan, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    title: 'Primary loses power: failover, and it rejoins',
    needs: ['power', 'second-node'],
    disruption: { failure: 'node-loss' },
  },
  async t => {
    const primary = await t.primary()

    t.stage('fault')
    await using fault = await t.cluster.inject(powerOff(primary))
    t.stage('observe')
    await t.expectServed(othersThan(primary, t.cluster))
    await fault.hold(t.detectionTime, t.signal, { until: 'failover' })

    t.stage('heal')
    await fault.heal()
    t.stage('settle')
    await t.expectHealthy()
  },
)
