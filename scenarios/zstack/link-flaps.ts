// The links of the management VM's node flap, as when a switch resets a port. The VM must not move.
import { flapLinks } from 'haywire/faults'
import { afterLinkFlaps, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/link-flaps',
  {
    title: "Link flaps on all networks of the management VM's node: no failover",
    limits: { outageMs: afterLinkFlaps },
    limit: '6min',
    needs: ['root-shell', 'nft'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()

    story.stage('fault')
    // Consul may lose its leader in a flap and takes 2 s to elect another. The pause keeps the outages separate.
    await using cuts = await cluster.inject(flapLinks(primary, [5, 50, 500, 1500, 50, 3000], { pauseMs: 4000 }))
    await cuts.heal()
    story.stage('settle')
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHealthy(primary, { within: timeouts.rejoined })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
