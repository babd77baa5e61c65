// Found by `haywire explore`, and shortened. docs/internals/defects.md describes the failure.
import { scenario } from 'haywire'
import { freezeNode } from 'haywire/faults'

export default scenario(
  {
    title: 'The primary is frozen for 12 s: the cluster recovers, with no data loss',
    needs: ['root-shell', 'freezer'],
    disruption: { failure: 'overlapping' },
  },
  async t => {
    const primary = await t.primary()

    t.stage('fault')
    await using first = await t.cluster.inject(freezeNode(primary))
    await first.hold('12s', t.signal)
    await first.heal()

    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
