// A firewall blocks the database recovery port. The peers must raise an alarm and keep replicating.
import { scenario } from 'haywire'
import { expectFollowing } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Port 4371 blocked between peers: both have one alarm, changes still replicate',
    needs: ['second-peer', 'root-shell', 'nft'],
    disruption: { failure: 'degraded', affects: 'standby' },
    checks: ['no-write-fails'],
    covers: ['EXP-18', 'EXP-32', 'EXP-58'],
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, peer } = await expressway.roles()

    await using closed = await cluster.inject(closePorts(peer, ['tcp 4371']))
    await expressway.expectAlarms([primary, peer], ['20021'], { rows: ['EXP-18'] })
    const change = await expressway.change(primary, 'without-recovery')
    await expressway.expectToHave(cluster.nodes, change, { rows: ['EXP-18'] })

    await closed.heal()
    await expectFollowing(expressway, primary)
  },
)
