// The management VM's node loses one link of each bond in turn. The manual's note in 2.2.1.2 says that nothing changes.
import { bondedNetworks, bondLinkDown } from 'haywire/faults'
import { recoveryGap, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/bond-link-lost',
  {
    title: "One bonded link lost on the management VM's node: no failover, no node reported lost",
    covers: ['ZST-71'],
    checks: ['one-start-for-each-fault', 'what-runs-answers'],
    limits: { outageMs: recoveryGap },
    limit: '12min',
    needs: ['root-shell', 'own-kernel'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(primary)

    for (const network of await bondedNetworks({ cluster, dryRun: story.dryRun, signal: story.signal }, primary)) {
      story.stage('fault')
      await using loss = await cluster.inject(bondLinkDown(primary, network))
      story.stage('observe')
      await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-71'] })
      await zstack.expectHealthy(primary, { rows: ['ZST-71'] })
      await zstack.expectHostsConnected({ rows: ['ZST-71'] })

      story.stage('heal')
      await loss.heal()
    }

    story.stage('settle')
    await zstack.expectHealthy(primary)
  },
)
