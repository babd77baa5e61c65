// One peer lists the same addresses in a different order. The primary is identified by its position in that list, so
// the peers no longer agree.
import {
  administeredScenario,
  clustered,
  expectFollowing,
  ownAlarms,
  restartAlarms,
  swappedAddresses,
} from 'haywire/expressway'

export default administeredScenario(
  'expressway/other-order-of-peers',
  {
    title: 'Peer list in a different order on a subordinate: it has an alarm until the order matches the primary’s',
    covers: ['EXP-31', 'EXP-32', 'EXP-58'],
    limit: '20min',
    needs: ['second-peer', 'order-told'],
  },
  async expressway => {
    const { cluster, story, timeouts } = expressway
    const { primary, peer } = await expressway.roles()

    story.stage('fault')
    await using swapped = await cluster.inject(clustered(peer, await swappedAddresses(expressway, peer, primary)))
    story.stage('observe')
    await expressway.expectAlarms(peer, ['20012'], {
      besides: restartAlarms,
      rows: ['EXP-31'],
      within: timeouts.copy,
    })
    const others = cluster.nodes.filter(node => node !== peer)
    await expressway.expectAlarms(others, [], { besides: ['20012'], by: ownAlarms, rows: ['EXP-31'] })

    story.stage('heal')
    await swapped.heal()
    story.stage('settle')
    await expectFollowing(expressway, primary)
  },
)
