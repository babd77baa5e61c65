// Found by `haywire explore`, and shortened. docs/internals/defects.md describes the failure.
import { scenario } from 'haywire'
import { isolate } from 'haywire/faults'

export default scenario(
  {
    title: 'The primary is cut off for 30 s: the cluster recovers, with no data loss',
    needs: ['firewall'],
    disruption: { failure: 'overlapping' },
  },
  async t => {
    const primary = await t.primary()

    t.stage('fault')
    await using first = await t.cluster.inject(isolate(primary))
    await first.hold('30s', t.signal, { until: 'failover' })
    await first.heal()

    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
