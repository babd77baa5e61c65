// The shared volume's server restarts. All nodes are equally affected, and the management VM must store zones again as
// soon as the volume is back.
import { message } from 'haywire'
import { sharedVolume, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/shared-volume-hangs-everywhere',
  {
    title: 'Shared volume hangs on all nodes: the management VM accepts writes again as soon as the volume is back',
    checks: ['one-start-for-each-fault'],
    limit: '8min',
    needs: ['root-shell', 'nft'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack

    story.stage('steady')
    await zstack.expectHealthy(await zstack.primary())

    story.stage('fault')
    const failures = await Promise.all(cluster.nodes.map(node => cluster.inject(sharedVolume(node, 'hangs'))))
    await Promise.all(failures.map(failure => failure.hold('12s', story.signal)))

    story.stage('heal')
    await Promise.all(failures.map(failure => failure.heal()))
    story.stage('settle')
    await zstack.expectAcknowledged(message('step.zones-acknowledged-again', 'the VM accepts new zones again'))
    await zstack.expectSteady({ within: timeouts.rejoined })
    const primary = await zstack.primary()
    await zstack.expectHealthy(primary)
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
