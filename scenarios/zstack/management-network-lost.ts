// The node that runs the management VM loses the network by which clients come to it: the VM moves to where they do.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { managementNetwork, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/management-network-lost',
  {
    title:
      'When clients cannot reach the node that runs the management VM another one runs it, though the cluster has lost nobody',
    checks: ['one-start-for-each-fault'],
    limit: '8min',
    needs: ['firewall', 'storage-network'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const lost = await zstack.holder()

    story.stage('steady')
    await zstack.expectWhole(lost)

    story.stage('fault')
    await using loss = await cluster.inject(isolate(lost, { from: [managementNetwork] }))
    story.stage('observe')
    const holder = await zstack.expectMovedFrom(lost)
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'zones are acknowledged by the VM on its new node'),
    )
    // A port that is cut at its switch takes the console away, too.
    await zstack.expectWhole(holder, { by: lost, needs: ['packet-filter'] })
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: patience.hosts })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectStaysOn(holder, { for: patience.takenOver })
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
