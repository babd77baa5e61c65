// The server of the shared volume restarts: the management VM is nowhere better off, and has to keep zones again as soon as
// the volume is back.
import { message } from 'haywire'
import { sharedVolume, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/shared-volume-hangs-everywhere',
  {
    title: 'When the shared volume has hung on all nodes, the management VM keeps zones again as soon as it is back',
    checks: ['one-start-for-each-fault'],
    limit: '8min',
    needs: ['root-shell', 'nft'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack

    story.stage('steady')
    await zstack.expectWhole(await zstack.holder())

    story.stage('fault')
    const failures = await Promise.all(cluster.nodes.map(node => cluster.inject(sharedVolume(node, 'hangs'))))
    await Promise.all(failures.map(failure => failure.hold('12s', story.signal)))

    story.stage('heal')
    await Promise.all(failures.map(failure => failure.heal()))
    story.stage('settle')
    await zstack.expectAcknowledged(message('step.zones-acknowledged-again', 'zones are acknowledged again'))
    await zstack.expectSteady({ within: patience.rejoined })
    const holder = await zstack.holder()
    await zstack.expectWhole(holder)
    await zstack.expectStaysOn(holder, { for: patience.takenOver })
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
