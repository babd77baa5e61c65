// The management VM's node loses the storage network, which carries both cluster traffic and the shared volume. Clients
// still reach the VM, but the node must stop it anyway.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { expectCopyEnded, storageNetwork, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/storage-network-lost',
  {
    title:
      "Storage network lost on the management VM's node: it stops its still reachable copy before another one starts",
    covers: ['ZST-81'],
    checks: ['gives-up-before-takeover', 'one-start-for-each-fault', 'what-runs-answers'],
    limit: '8min',
    needs: ['firewall', 'storage-network'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const lost = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(lost)

    story.stage('fault')
    await using loss = await cluster.inject(isolate(lost, { from: [storageNetwork] }))
    story.stage('observe')
    await expectCopyEnded(zstack, lost, { rows: ['ZST-81'] })
    const primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-81'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
    )

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
