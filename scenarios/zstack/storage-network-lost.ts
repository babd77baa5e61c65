// The management VM's node loses the storage network, which carries both cluster traffic and the shared volume. Clients
// still reach the VM, but the node must stop it anyway.
import { message, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { expectCopyEnded, storageNetwork } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      "Storage network lost on the management VM's node: it stops its still reachable copy before another one starts",
    needs: ['firewall', 'storage-network'],
    disruption: { failure: 'partition' },
    covers: ['ZST-81'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const lost = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(lost)

    await using loss = await cluster.inject(isolate(lost, { from: [storageNetwork] }))
    await expectCopyEnded(zstack, lost, { rows: ['ZST-81'] })
    const primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-81'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
    )

    await loss.heal()
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
