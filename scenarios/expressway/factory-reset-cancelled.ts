// All addresses are cleared on one peer: its next restart would reset it to factory settings. Put back in the same order
// they prevent that, and after it the peer is in the cluster as before.
import {
  administeredScenario,
  clearedAddresses,
  clustered,
  expectAnnounced,
  expectFollowing,
  expectGreen,
  restart,
} from 'haywire/expressway'

export default administeredScenario(
  'expressway/factory-reset-cancelled',
  {
    title:
      'A peer whose addresses are cleared announces a factory reset; the same addresses in the same order cancel it',
    covers: ['EXP-32', 'EXP-48', 'EXP-49', 'EXP-58'],
    checks: ['gui-as-documented'],
    limit: '30min',
    needs: ['second-peer'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()
    const change = await expressway.change(primary, 'before-the-restart')
    await expressway.expectToHave(peer, change)

    story.stage('fault')
    await using cleared = await cluster.inject(clustered(peer, await clearedAddresses(expressway, peer)))
    story.stage('observe')
    await expectAnnounced(expressway, peer, { isThere: true, rows: ['EXP-48'] })

    story.stage('heal')
    await cleared.heal()
    story.stage('settle')
    await expectAnnounced(expressway, peer, { isThere: false, rows: ['EXP-49'] })
    // A peer that starts must not bring its own to the others.
    const own = await expressway.change(peer, 'before-its-restart')
    // A reset that is no longer announced, but still due, would come now.
    await restart(expressway, peer)
    await expectGreen(expressway, cluster.nodes, { rows: ['EXP-49'] })
    await expressway.expectToHave(peer, change, { rows: ['EXP-49'] })
    await expectFollowing(expressway, primary, { own: [own] })
  },
)
