// Cisco's last resort: root destroys a peer's database. The peer starts empty and gets the whole configuration from the
// primary in the next replication cycle.
import { scenario } from 'haywire'
import { databaseDestroyed, expectFollowing } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Database destroyed on a peer: it gets the primary’s configuration again, no data loss on the others',
    needs: ['second-peer', 'root-shell', 'slow-copies'],
    disruption: { failure: 'degraded', affects: 'standby' },
    checks: ['no-write-fails'],
    covers: ['EXP-32', 'EXP-33', 'EXP-58', 'EXP-63'],
    destroys: 'for a while',
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()
    const before = await expressway.change(primary, 'before')
    await expressway.expectToHave(peer, before, { rows: ['EXP-33'] })

    t.stage('fault')
    await using destroyed = await cluster.inject(databaseDestroyed(peer))
    await destroyed.heal()
    t.stage('observe')
    // Proves that the database is empty: a mere restart would keep the change, and the next replication is minutes
    // away.
    await expressway.expectToLack(peer, before, { rows: ['EXP-63'] })
    t.stage('settle')
    await expressway.expectToHave(cluster.nodes, before, { rows: ['EXP-63'], within: timeouts.healthy })
    await expectFollowing(expressway, primary, { changes: [before] })
  },
)
