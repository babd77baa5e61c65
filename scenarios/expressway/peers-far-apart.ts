// A peer stands in another city: as far from the others as the document allows.
import { expectFollowing, expresswayScenario } from 'haywire/expressway'
import { impairLinks } from 'haywire/faults'

/** There and back, in ms: what the peer sends is late, and what the others send is not. */
const apartMs = 80

export default expresswayScenario(
  'expressway/peers-far-apart',
  {
    title: 'A peer that is 80 ms away from the others follows the primary, and nobody misses anybody',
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
