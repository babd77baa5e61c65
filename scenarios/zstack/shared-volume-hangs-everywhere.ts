// The shared volume's server restarts. All nodes are equally affected, and the management VM must store zones again as
// soon as the volume is back.
import { message, scenario } from 'haywire'
import { sharedVolume } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Shared volume hangs on all nodes: the management VM accepts writes again as soon as the volume is back',
    needs: ['root-shell', 'nft'],
    disruption: { failure: 'degraded', affects: 'all' },
    checks: ['no-needless-restarts'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster, story } = t
    const { timeouts } = zstack

    t.stage('steady')
    await zstack.expectHealthy(await zstack.primary())

    t.stage('fault')
    const failures = await Promise.all(cluster.nodes.map(node => cluster.inject(sharedVolume(node, 'hangs'))))
    await Promise.all(failures.map(failure => failure.hold('12s', story.signal)))

    t.stage('heal')
    await Promise.all(failures.map(failure => failure.heal()))
    t.stage('settle')
    await zstack.expectAcknowledged(message('step.zones-acknowledged-again', 'the VM accepts new zones again'))
    await zstack.expectSteady({ within: timeouts.rejoined })
    const primary = await zstack.primary()
    await zstack.expectHealthy(primary)
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
