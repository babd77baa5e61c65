// The node that runs the management VM is cut off for moments, as by a switch that restarts a port: nothing may move.
import { blips } from 'haywire/faults'
import { afterBlips, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/blips',
  {
    title: 'Short cuts of every network of the node that runs the management VM move nothing',
    limits: { outageMs: afterBlips },
    limit: '6min',
    needs: ['root-shell', 'nft'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()

    story.stage('fault')
    // Consul may lose its leader in a cut, and elects another in 2 s: the next cut must not be part of the same outage.
    await using cuts = await cluster.inject(blips(holder, [5, 50, 500, 1500, 50, 3000], { pauseMs: 4000 }))
    await cuts.heal()
    story.stage('settle')
    await zstack.expectStaysOn(holder, { for: patience.takenOver })
    await zstack.expectWhole(holder, { within: patience.rejoined })
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
