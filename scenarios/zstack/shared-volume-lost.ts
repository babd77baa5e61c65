// The shared volume is gone on one node, then read-only on the one that runs the management VM.
import { message } from 'haywire'
import { sharedVolume, zstackScenario } from 'haywire/zstack'

/** What `Checking Host I/O` says of a volume that does not work is in no document. */
const ioFails = { hostIo: /^(?!done)/ }

export default zstackScenario(
  'zstack/shared-volume-lost',
  {
    title: 'Each node says whether the shared volume works there; the management VM serves on where it does',
    limit: '8min',
    needs: ['root-shell', 'nft'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const first = await zstack.holder()
    const [other] = zstack.othersThan(first)

    story.stage('fault')
    await using loss = await cluster.inject(sharedVolume(other, 'gone'))
    story.stage('observe')
    await zstack.expectStatus(other, { runsOn: [first.name], ...ioFails })
    await zstack.expectStaysOn(first, { for: patience.takenOver })
    story.stage('heal')
    await loss.heal()
    await zstack.expectWhole(first, { by: other, within: patience.rejoined })

    story.stage('fault')
    await using failure = await cluster.inject(sharedVolume(first, 'read-only'))
    story.stage('observe')
    await zstack.expectStatus(first, ioFails, { within: patience.moved })
    // One that has its image open may go on writing it, and stay.
    await failure.hold(patience.takenOver, story.signal)
    const holder = await zstack.expectRuns({ by: other })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-whose-volume-works', 'zones are acknowledged by a VM whose volume works'),
    )

    story.stage('heal')
    await failure.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { by: first, within: patience.rejoined })
    await zstack.expectStaysOn(holder, { for: patience.takenOver })
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
