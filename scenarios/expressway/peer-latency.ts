// A peer has the highest latency to the others that Cisco's document allows, as if it were in another city.
import { scenario } from 'haywire'
import { expectFollowing } from 'haywire/expressway'
import { impairLinks } from 'haywire/faults'

/** The round-trip time. All of it is added to the packets that the peer sends. */
const apartMs = 80

export default scenario(
  {
    system: 'expressway',
    title: '80 ms of latency to one peer: changes still replicate, and no peer is reported lost',
    needs: ['second-peer', 'impaired-links'],
    disruption: { failure: 'degraded', affects: 'standby' },
    checks: ['no-write-fails'],
    covers: ['EXP-09', 'EXP-32', 'EXP-33', 'EXP-58'],
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, peer } = await expressway.roles()
    const others = cluster.nodes.filter(node => node !== peer)

    t.stage('fault')
    await using far = await cluster.inject(impairLinks(peer, { delayMs: apartMs }, { peers: others }))
    const change = await expressway.change(primary, 'from-far-away')
    await expressway.expectToHave([peer], change, { rows: ['EXP-09'] })
    await expectFollowing(expressway, primary, { changes: [change] })

    t.stage('heal')
    await far.heal()
    t.stage('settle')
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-58'] })
  },
)
