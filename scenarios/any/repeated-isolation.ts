// The current primary is cut off from every network, several times. Which node speaks first after a partition is a
// matter of chance, and clients must find the service each time.
import { othersThan, scenario } from 'haywire'
import { isolate } from 'haywire/faults'

const times = 4

export default scenario(
  {
    title: 'Primary isolated four times in a row: failover each time',
    needs: ['firewall', 'second-node'],
    disruption: { failure: 'partition' },
  },
  async t => {
    for (let turn = 0; turn < times; turn += 1) {
      const primary = await t.primary()
      await using partition = await t.cluster.inject(isolate(primary))
      await t.expectServed(othersThan(primary, t.cluster))
      // A fast cluster has failed over before its old primary steps down and tries to be elected again.
      await partition.hold('4s', t.signal)

      await partition.heal()
      await t.expectHealthy()
    }
  },
)
