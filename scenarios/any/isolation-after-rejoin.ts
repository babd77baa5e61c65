// The primary is partitioned soon after a standby was lost and came back. State left over from the first fault must
// not affect the failover.
import { othersThan, scenario } from 'haywire'
import { isolate, powerOff } from 'haywire/faults'

export default scenario(
  {
    title: 'Primary isolated soon after a standby returned: failover, no split brain',
    needs: ['power', 'firewall', 'second-node'],
    disruption: { failure: 'partition' },
  },
  async t => {
    const primary = await t.primary()
    const others = othersThan(primary, t.cluster)

    t.stage('fault')
    await using powerLoss = await t.cluster.inject(powerOff(others[0]))
    await powerLoss.hold('12s', t.signal)
    await t.expectServed([primary])
    await powerLoss.heal()
    await t.expectHealthy()
    await using partition = await t.cluster.inject(isolate(primary))
    t.stage('observe')
    await t.expectServed(others)

    t.stage('heal')
    await partition.heal()
    t.stage('settle')
    await t.expectHealthy()
  },
)
