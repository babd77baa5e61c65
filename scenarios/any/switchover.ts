// The primary hands its role to another node with the target's `faults.switchover`, and that node hands it back.
import { othersThan, scenario, type ClusterNode } from 'haywire'
import { switchover } from 'haywire/faults'

export default scenario(
  {
    title: 'Planned switchover and back: no split brain, no data loss',
    needs: ['switchover', 'second-node'],
    disruption: { failure: 'graceful-stop' },
    systems: ['generic'],
  },
  async t => {
    const handOver = async (from: ClusterNode, to: ClusterNode): Promise<void> => {
      await using fault = await t.cluster.inject(switchover(from, to, t.cluster))
      // The command may leave the choice of the new primary to the cluster.
      await t.expectServed(othersThan(from, t.cluster))

      await fault.heal()
      await t.expectHealthy()
    }

    const first = await t.primary()
    await t.expectServed([first])
    const [candidate] = othersThan(first, t.cluster)
    await handOver(first, candidate)
    const second = t.dryRun ? candidate : await t.primary()
    // After an automatic failback, the role is back already.
    if (second.name !== first.name) await handOver(second, first)
  },
)
