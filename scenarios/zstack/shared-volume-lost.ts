// The shared volume disappears on one node, then becomes read-only on the management VM's node.
import { message, scenario } from 'haywire'
import { sharedVolume } from 'haywire/zstack'

/** No document says what `Checking Host I/O` prints for a broken volume, so accept anything but "done". */
const ioFails = { hostIo: /^(?!done)/ }

export default scenario(
  {
    system: 'zstack',
    title:
      'Shared volume lost, then read-only: the affected node reports it, the management VM serves from a working volume',
    needs: ['root-shell', 'nft'],
    disruption: { failure: 'degraded' },
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster, story } = t
    const { timeouts } = zstack
    const first = await zstack.primary()
    const [other] = zstack.othersThan(first)

    await using loss = await cluster.inject(sharedVolume(other, 'gone'))
    await zstack.expectStatus(other, { runsOn: [first.name], ...ioFails })
    await zstack.expectStaysOn(first, { for: timeouts.takenOver })
    t.stage('heal')
    await loss.heal()
    await zstack.expectHealthy(first, { by: other, within: timeouts.rejoined })

    t.stage('fault')
    await using failure = await cluster.inject(sharedVolume(first, 'read-only'))
    t.stage('observe')
    await zstack.expectStatus(first, ioFails, { within: timeouts.moved })
    // A VM that already has its image open may still be able to write, so it is allowed to stay.
    await failure.hold(timeouts.takenOver, story.signal)
    const primary = await zstack.expectRuns({ by: other })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-whose-volume-works', 'the VM accepts new zones on a working volume'),
    )

    t.stage('heal')
    await failure.heal()
    t.stage('settle')
    await zstack.expectHealthy(primary, { by: first, within: timeouts.rejoined })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
