// Cisco's last resort: root destroys a peer's database. The peer starts empty and gets the whole configuration from the
// primary in the next replication cycle.
import { databaseDestroyed, expectFollowing, expresswayScenario } from 'haywire/expressway'

export default expresswayScenario(
  'expressway/database-destroyed',
  {
    title: 'Database destroyed on a peer: it gets the primary’s configuration again, no data loss on the others',
    destroys: 'for a while',
    covers: ['EXP-32', 'EXP-33', 'EXP-58', 'EXP-63'],
    checks: ['no-write-fails'],
    limit: '30min',
    needs: ['second-peer', 'root-shell', 'slow-copies'],
  },
  async expressway => {
    const { cluster, story, timeouts } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()
    const before = await expressway.change(primary, 'before')
    await expressway.expectToHave(peer, before, { rows: ['EXP-33'] })

    story.stage('fault')
    await using destroyed = await cluster.inject(databaseDestroyed(peer))
    await destroyed.heal()
    story.stage('observe')
    // Proves that the database is empty: a mere restart would keep the change, and the next replication is minutes
    // away.
    await expressway.expectToLack(peer, before, { rows: ['EXP-63'] })
    story.stage('settle')
    await expressway.expectToHave(cluster.nodes, before, { rows: ['EXP-63'], within: timeouts.healthy })
    await expectFollowing(expressway, primary, { changes: [before] })
  },
)
