// A first scenario: the primary loses power, and a standby must take over.
import { othersThan, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario({ title: 'Primary loses power: a standby takes over', needs: ['power'] }, async t => {
  const primary = await t.primary()

  await using fault = await t.cluster.inject(powerOff(primary))
  await t.expectServed(othersThan(primary, t.cluster))
  await fault.hold(t.detectionTime, t.signal)

  await fault.heal()
  await t.expectHealthy()
})
