// The management VM's node loses the network that clients use. The VM must move to a node that they can reach.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { managementNetwork, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/management-network-lost',
  {
    title:
      "Management network lost on the management VM's node: the VM fails over, although no node has left the cluster",
    checks: ['one-start-for-each-fault'],
    limit: '8min',
    needs: ['firewall', 'storage-network'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const lost = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(lost)

    story.stage('fault')
    await using loss = await cluster.inject(isolate(lost, { from: [managementNetwork] }))
    story.stage('observe')
    const primary = await zstack.expectMovedFrom(lost)
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
    )
    // Disabling a port at the switch also cuts off SSH, so this step needs a packet filter.
    await zstack.expectHealthy(primary, { by: lost, needs: ['packet-filter'] })
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
