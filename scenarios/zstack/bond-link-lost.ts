// The management VM's node loses one link of each bond in turn. The manual's note in 2.2.1.2 says that nothing changes.
import { message, scenario } from 'haywire'
import { bondedNetworks, bondLinkDown } from 'haywire/faults'

export default scenario(
  {
    system: 'zstack',
    title: "One bonded link lost on the management VM's node: no failover, no node reported lost",
    needs: ['root-shell', 'own-kernel'],
    disruption: { failure: 'degraded', primary: 'stays' },
    exemptions: [
      {
        checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time'],
        during: 'fault',
        why: message('exemption.bond', 'packets are lost until the bond has switched to its other link'),
      },
    ],
    covers: ['ZST-71'],
    timeout: '12min',
  },
  async t => {
    const { zstack, cluster, story } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(primary)

    for (const network of await bondedNetworks({ cluster, dryRun: story.dryRun, signal: story.signal }, primary)) {
      t.stage('fault')
      await using loss = await cluster.inject(bondLinkDown(primary, network))
      t.stage('observe')
      await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-71'] })
      await zstack.expectHealthy(primary, { rows: ['ZST-71'] })
      await zstack.expectHostsConnected({ rows: ['ZST-71'] })

      t.stage('heal')
      await loss.heal()
    }

    t.stage('settle')
    await zstack.expectHealthy(primary)
  },
)
