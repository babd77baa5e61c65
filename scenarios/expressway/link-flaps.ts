// A peer's link flaps, as when a switch resets a port. Some databases of this kind stay partitioned after a 5 ms flap
// while they still appear connected.
import { scenario } from 'haywire'
import { expectFollowing } from 'haywire/expressway'
import { flapLinks } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Link flaps on a subordinate: it still gets the primary’s changes, and its own are overwritten',
    needs: ['second-peer', 'root-shell', 'nft'],
    disruption: { failure: 'blips' },
    covers: ['EXP-32', 'EXP-33', 'EXP-58'],
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, peer } = await expressway.roles()

    t.stage('fault')
    await using cuts = await cluster.inject(flapLinks(peer, [5, 10, 20, 50, 100, 200, 500, 5]))
    await cuts.heal()
    const change = await expressway.change(primary, 'after-the-blips')
    t.stage('settle')
    await expectFollowing(expressway, primary, { changes: [change] })
  },
)
