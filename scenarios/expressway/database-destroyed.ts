// The last resort of the document: as root the database of a peer is destroyed. It starts with nothing, and has all of it
// from the primary after the next copy.
import { databaseDestroyed, expectFollowing, expresswayScenario } from 'haywire/expressway'

export default expresswayScenario(
  'expressway/database-destroyed',
  {
    title:
      'A peer whose database was destroyed gets the primary’s configuration again, and no other peer loses any of it',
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
    // The next copy is minutes away: a peer that was only restarted still has it.
    await expressway.expectToLack(peer, before, { rows: ['EXP-63'] })
    story.stage('settle')
    await expressway.expectToHave(cluster.nodes, before, { rows: ['EXP-63'], within: timeouts.whole })
    await expectFollowing(expressway, primary, { changes: [before] })
  },
)
