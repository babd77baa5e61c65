// Clearing all addresses on a peer schedules a factory reset for its next restart. Restoring them in the same order
// must cancel the reset, so that the peer is still in the cluster after a restart.
import { scenario } from 'haywire'
import {
  clearedAddresses,
  changeClustering,
  expectAnnounced,
  expectFollowing,
  expectGreen,
  restart,
} from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Peer addresses cleared, then restored in the same order: the announced factory reset is cancelled',
    needs: ['second-peer'],
    disruption: { failure: 'graceful-stop', affects: 'standby' },
    workload: false,
    checks: ['gui-as-documented'],
    covers: ['EXP-32', 'EXP-48', 'EXP-49', 'EXP-58'],
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, lastPeer: peer } = await expressway.roles()
    const change = await expressway.change(primary, 'before-the-restart')
    await expressway.expectToHave(peer, change)

    await using cleared = await cluster.inject(changeClustering(peer, await clearedAddresses(expressway, peer)))
    await expectAnnounced(expressway, peer, { isThere: true, rows: ['EXP-48'] })

    await cleared.heal()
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
