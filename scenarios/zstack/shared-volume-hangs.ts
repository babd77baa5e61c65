// The shared volume hangs under the running management VM, which then answers from memory and can store nothing.
import { message } from 'haywire'
import { sharedVolume, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/shared-volume-hangs',
  {
    title: "Shared volume hangs on the management VM's node: zsha reports it, and the VM fails over",
    checks: ['one-start-for-each-fault'],
    limit: '8min',
    needs: ['root-shell', 'nft'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const hurt = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(hurt)

    story.stage('fault')
    await using failure = await cluster.inject(sharedVolume(hurt, 'hangs'))
    story.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-whose-volume-works', 'the VM accepts new zones on a working volume'),
    )
    const primary = await zstack.primary(zstack.othersThan(hurt))
    await zstack.expectStatus(hurt, { runsOn: [primary.name], hostIo: /^(?!done)/ })

    story.stage('heal')
    await failure.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: hurt, within: timeouts.rejoined })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
