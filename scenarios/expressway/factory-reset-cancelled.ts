// Clearing all addresses on a peer schedules a factory reset for its next restart. Restoring them in the same order
// must cancel the reset, so that the peer is still in the cluster after a restart.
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
    title: 'Peer addresses cleared, then restored in the same order: the announced factory reset is cancelled',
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
    // A restarting subordinate must not replicate its own changes to the others.
    const own = await expressway.change(peer, 'before-its-restart')
    // If the reset were still pending, this restart would trigger it.
    await restart(expressway, peer)
    await expectGreen(expressway, cluster.nodes, { rows: ['EXP-49'] })
    await expressway.expectToHave(peer, change, { rows: ['EXP-49'] })
    await expectFollowing(expressway, primary, { own: [own] })
  },
)
