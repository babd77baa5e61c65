// The shared volume disappears on one node, then becomes read-only on the management VM's node.
import { message } from 'haywire'
import { sharedVolume, zstackScenario } from 'haywire/zstack'

/** No document says what `Checking Host I/O` prints for a broken volume, so accept anything but "done". */
const ioFails = { hostIo: /^(?!done)/ }

export default zstackScenario(
  'zstack/shared-volume-lost',
  {
    title:
      'Shared volume lost, then read-only: the affected node reports it, the management VM serves from a working volume',
    limit: '8min',
    needs: ['root-shell', 'nft'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const first = await zstack.primary()
    const [other] = zstack.othersThan(first)

    story.stage('fault')
    await using loss = await cluster.inject(sharedVolume(other, 'gone'))
    story.stage('observe')
    await zstack.expectStatus(other, { runsOn: [first.name], ...ioFails })
    await zstack.expectStaysOn(first, { for: timeouts.takenOver })
    story.stage('heal')
    await loss.heal()
    await zstack.expectHealthy(first, { by: other, within: timeouts.rejoined })

    story.stage('fault')
    await using failure = await cluster.inject(sharedVolume(first, 'read-only'))
    story.stage('observe')
    await zstack.expectStatus(first, ioFails, { within: timeouts.moved })
    // A VM that already has its image open may still be able to write, so it is allowed to stay.
    await failure.hold(timeouts.takenOver, story.signal)
    const primary = await zstack.expectRuns({ by: other })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-whose-volume-works', 'the VM accepts new zones on a working volume'),
    )

    story.stage('heal')
    await failure.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: first, within: timeouts.rejoined })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
