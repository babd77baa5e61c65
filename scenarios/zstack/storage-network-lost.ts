// The node that runs the management VM loses the network on which the nodes hear each other, and the shared volume with
// it. Clients still reach it: it has to end a copy that works.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { expectCopyEnded, storageNetwork, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/storage-network-lost',
  {
    title:
      'When the node that runs the management VM hears no other node it ends a copy that clients still reach, before another one starts',
    covers: ['ZST-81'],
    checks: ['gives-up-before-takeover', 'one-start-for-each-fault', 'what-runs-answers'],
    limit: '8min',
    needs: ['firewall', 'storage-network'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const lost = await zstack.holder()

    story.stage('steady')
    await zstack.expectWhole(lost)

    story.stage('fault')
    await using loss = await cluster.inject(isolate(lost, { from: [storageNetwork] }))
    story.stage('observe')
    await expectCopyEnded(zstack, lost, { rows: ['ZST-81'] })
    const holder = await zstack.expectMovedFrom(lost, { rows: ['ZST-81'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'zones are acknowledged by the VM on its new node'),
    )

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { by: lost, within: patience.rejoined })
    await zstack.expectStaysOn(holder, { for: patience.takenOver })
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
