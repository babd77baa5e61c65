// Two subordinates are partitioned only from each other. Both must raise alarms and keep replicating from the primary.
import { administeredScenario, expectFollowing, followingAlarms, lostPeerAlarms, ownAlarms } from 'haywire/expressway'
import { isolate } from 'haywire/faults'

export default administeredScenario(
  'expressway/two-peers-apart',
  {
    title: 'Two subordinates partitioned from each other: both raise alarms and still replicate from the primary',
    covers: ['EXP-32', 'EXP-33', 'EXP-56', 'EXP-58'],
    cutsCalls: true,
    limit: '30min',
    needs: ['third-peer', 'packet-filter'],
  },
  async expressway => {
    const { cluster, story, timeouts } = expressway
    const { primary, peer, lastPeer } = await expressway.roles()

    story.stage('fault')
    await using apart = await cluster.inject(isolate(peer, { peers: [lastPeer] }))
    story.stage('observe')
    await expressway.expectAlarms([peer, lastPeer], lostPeerAlarms, {
      besides: followingAlarms,
      rows: ['EXP-56'],
      within: timeouts.alarms,
    })
    const others = cluster.nodes.filter(node => node !== peer && node !== lastPeer)
    await expressway.expectAlarms(others, [], { by: ownAlarms, rows: ['EXP-56'] })
    const change = await expressway.change(primary, 'while-they-are-apart')
    await expressway.expectToHave([peer, lastPeer], change, { rows: ['EXP-33'] })

    story.stage('heal')
    await apart.heal()
    story.stage('settle')
    await expectFollowing(expressway, primary, { changes: [change] })
  },
)
