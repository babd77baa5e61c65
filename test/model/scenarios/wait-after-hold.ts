// After its hold, this scenario waits five minutes for something that needs the service. Its deadline is about that of
// a fault in containers.
import { scenario } from 'haywire'
import { diskStall } from 'haywire/faults'

export default scenario(
  { title: 'The queue drains', systems: ['generic'], disruption: { failure: 'degraded' } },
  async t => {
    await using fault = await t.cluster.inject(diskStall(await t.primary()), { for: '14min' })
    await fault.hold('30s', t.signal, { until: 'failover' })
    await t.story.expect('the queue drains', {
      check: 'queue-drains',
      expected: 'no waiting jobs',
      within: '5min',
      look: async () => ({ value: 1, satisfied: false, observed: '1 waiting job' }),
    })
  },
)
