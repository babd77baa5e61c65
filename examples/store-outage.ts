// For Patroni: etcd hangs on every standby and so loses its quorum. PostgreSQL is healthy, so the primary should stay.
import { othersThan, scenario } from 'haywire'

export default scenario(
  {
    title: 'etcd loses its quorum: the primary stays',
    needs: ['root-shell', 'services'],
    disruption: { failure: 'degraded', affects: 'standby' },
    systems: ['generic'],
  },
  async t => {
    const primary = await t.primary()

    await using faults = new AsyncDisposableStack()
    for (const standby of othersThan(primary, t.cluster))
      faults.use(await t.cluster.inject(t.pauseService(standby, 'etcd')))
    await t.expectPrimaryStays(primary)
    await t.expectServed([primary])

    await faults.disposeAsync()
    await t.expectHealthy()
  },
)
