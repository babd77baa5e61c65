// A user's scenario that partitions the primary, and ends the fault in its own way.
import { othersThan, scenario } from 'haywire'
import type { InjectOptions, Lease } from '../../../harness/leases/lease.ts'

export function partition(end: (part: Lease, signal: AbortSignal) => PromiseLike<void>, options?: InjectOptions) {
  return scenario({ title: 'Partition', needs: ['packet-filter'], disruption: { failure: 'partition' } }, async t => {
    const primary = await t.primary()
    const parts = await Promise.all(t.partitionFromPeers(primary).map(fault => t.cluster.inject(fault, options)))
    await t.expectServed(othersThan(primary, t.cluster))
    await Promise.all(parts.map(part => end(part, t.signal)))
    await t.expectHealthy()
  })
}
