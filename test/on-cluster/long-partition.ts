// A scenario that is there to be killed: it isolates the first node, and waits.
import { scenario } from 'haywire'
import { isolate } from 'haywire/faults'

export default scenario(
  { title: 'A partition that Haywire does not outlive', needs: ['firewall'], disruption: { failure: 'degraded' } },
  async t => {
    await using partition = await t.cluster.inject(isolate(await t.primary()), { for: '45s' })
    await partition.hold('45s', t.signal)
    await t.expectServed(t.cluster.nodes)
    await partition.heal()
    await t.expectHealthy()
  },
)
