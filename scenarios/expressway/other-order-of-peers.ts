// One peer lists the same addresses in a different order. The primary is identified by its position in that list, so
// the peers no longer agree.
import { scenario } from 'haywire'
import { changeClustering, expectFollowing, ownAlarms, restartAlarms, swappedAddresses } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Peer list in a different order on a subordinate: it has an alarm until the order matches the primary’s',
    needs: ['second-peer', 'order-told'],
    disruption: { failure: 'degraded', affects: 'standby' },
    workload: false,
    covers: ['EXP-31', 'EXP-32', 'EXP-58'],
    timeout: '20min',
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const { primary, peer } = await expressway.roles()

    await using swapped = await cluster.inject(
      changeClustering(peer, await swappedAddresses(expressway, peer, primary)),
    )
    await expressway.expectAlarms(peer, ['20012'], {
      besides: restartAlarms,
      rows: ['EXP-31'],
      within: timeouts.copy,
    })
    const others = cluster.nodes.filter(node => node !== peer)
    await expressway.expectAlarms(others, [], { besides: ['20012'], by: ownAlarms, rows: ['EXP-31'] })

    await swapped.heal()
    await expectFollowing(expressway, primary)
  },
)
