// A standby loses all its data, as after a disk replacement. It must copy the data again, and disturb nobody.
import { othersThan, scenario } from 'haywire'

export default scenario(
  {
    title: "A standby's data is deleted: it rejoins, with no failover and no data loss",
    needs: ['wipe', 'second-node'],
    disruption: { failure: 'graceful-stop', affects: 'standby' },
    systems: ['generic'],
  },
  async t => {
    await t.expectHealthy()
    const { target, dataNodes } = t.cluster
    const primaries: string[] = []
    for (const service of Object.keys(('services' in target && target.services) || {}))
      primaries.push((await t.primary(service)).name)
    const primary = await t.primary()
    // If every node is the primary of a service, the wipe is refused and says why.
    const standby =
      dataNodes.find(({ name }) => name !== primary.name && !primaries.includes(name)) ??
      othersThan(primary, t.cluster)[0]
    // The standby should have records to lose.
    await t.expectServed([primary])

    await using fault = await t.cluster.inject(t.wipeNode(standby))
    await t.expectServed([primary])
    await t.expectPrimaryStays(primary)

    await fault.heal()
    await t.expectHealthy()
    await t.expectServed([primary])
  },
)
