// A peer has the highest latency to the others that Cisco's document allows, as if it were in another city.
import { expectFollowing, expresswayScenario } from 'haywire/expressway'
import { impairLinks } from 'haywire/faults'

/** The round-trip time. All of it is added to the packets that the peer sends. */
const apartMs = 80

export default expresswayScenario(
  'expressway/peer-latency',
  {
    title: '80 ms of latency to one peer: changes still replicate, and no peer is reported lost',
    covers: ['EXP-09', 'EXP-32', 'EXP-33', 'EXP-58'],
    checks: ['no-write-fails', 'reads-see-no-gap'],
    limit: '30min',
    needs: ['second-peer', 'impaired-links'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, peer } = await expressway.roles()
    const others = cluster.nodes.filter(node => node !== peer)

    story.stage('fault')
    await using far = await cluster.inject(impairLinks(peer, { delayMs: apartMs }, { peers: others }))
    const change = await expressway.change(primary, 'from-far-away')
    await expressway.expectToHave([peer], change, { rows: ['EXP-09'] })
    await expectFollowing(expressway, primary, { changes: [change] })

    story.stage('heal')
    await far.heal()
    story.stage('settle')
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-58'] })
  },
)
