// The links of the management VM's node flap, as when a switch resets a port. The VM must not move.
import { scenario } from 'haywire'
import { flapLinks } from 'haywire/faults'

export default scenario(
  {
    system: 'zstack',
    title: "Link flaps on all networks of the management VM's node: no failover",
    needs: ['root-shell', 'nft'],
    disruption: { failure: 'blips' },
    timeout: '6min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()

    t.stage('fault')
    // Consul may lose its leader in a flap and takes 2 s to elect another. The pause keeps the outages separate.
    await using cuts = await cluster.inject(flapLinks(primary, [5, 50, 500, 1500, 50, 3000], { pauseMs: 4000 }))
    await cuts.heal()
    t.stage('settle')
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHealthy(primary, { within: timeouts.rejoined })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
