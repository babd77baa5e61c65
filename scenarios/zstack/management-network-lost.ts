// The management VM's node loses the network that clients use. The VM must move to a node that they can reach.
import { message, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { managementNetwork } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      "Management network lost on the management VM's node: the VM fails over, although no node has left the cluster",
    needs: ['firewall', 'storage-network'],
    disruption: { failure: 'partition' },
    exemptions: [
      {
        checks: ['demotion-before-takeover'],
        during: 'scenario',
        why: message('exemption.keeps-lock', 'the node can still renew its lock over the storage network'),
      },
      {
        checks: ['service-responds'],
        during: 'fault',
        why: message(
          'exemption.vm-unreachable',
          'a console may show the management VM on a node that clients cannot reach',
        ),
      },
    ],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const lost = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(lost)

    await using loss = await cluster.inject(isolate(lost, { from: [managementNetwork] }))
    const primary = await zstack.expectMovedFrom(lost)
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
    )
    // Disabling a port at the switch also cuts off SSH, so this step needs a packet filter.
    await zstack.expectHealthy(primary, { by: lost, needs: ['packet-filter'] })
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts })

    await loss.heal()
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
