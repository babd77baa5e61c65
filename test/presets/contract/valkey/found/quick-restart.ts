// Found by `haywire explore`, and shortened. docs/internals/defects.md describes the failure.
import { scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    title: 'The primary has no power for 3 s: the cluster recovers, with no data loss',
    needs: ['power'],
    disruption: { failure: 'overlapping' },
  },
  async t => {
    const primary = await t.primary()

    t.stage('fault')
    await using first = await t.cluster.inject(powerOff(primary))
    await first.hold('3s', t.signal)
    await first.heal()

    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
