// A scenario with a fault and a check of your own.
import { othersThan, scenario } from 'haywire'
import { sameConfiguration } from './checks.ts'
import { errorPage } from './faults.ts'

export default scenario(
  {
    title: 'Primary answers with errors: a standby takes over',
    needs: ['root-shell'],
    disruption: { failure: 'degraded' },
    checks: [sameConfiguration],
  },
  async t => {
    const primary = await t.primary()

    await using fault = await t.cluster.inject(errorPage(primary))
    await t.expectServed(othersThan(primary, t.cluster))

    await fault.heal()
    await t.expectHealthy()

    for (const node of t.cluster.nodes)
      await t.observe('configuration', node, 'cksum < /etc/nginx/sites-available/default')
  },
)
