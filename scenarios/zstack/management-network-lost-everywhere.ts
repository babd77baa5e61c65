// The management network's switch restarts. All nodes are equally affected, so the VM must neither move nor stop.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { managementNetwork, zstackScenario } from 'haywire/zstack'

const lasts = '15s'

export default zstackScenario(
  'zstack/management-network-lost-everywhere',
  {
    title: 'Management network lost on all nodes: no failover, and the management VM responds when the network is back',
    checks: ['one-start-for-each-fault'],
    limit: '8min',
    needs: ['firewall', 'storage-network'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(primary)

    story.stage('fault')
    const losses = await Promise.all(
      cluster.nodes.map(node => cluster.inject(isolate(node, { from: [managementNetwork] }))),
    )
    story.stage('observe')
    await Promise.all([
      // Disabling ports at the switch also cuts off SSH, so this step needs a packet filter.
      zstack.expectStaysOn(primary, { for: lasts, needs: ['packet-filter'] }),
      ...losses.map(loss => loss.hold(lasts, story.signal)),
    ])

    story.stage('heal')
    await Promise.all(losses.map(loss => loss.heal()))
    story.stage('settle')
    await zstack.expectAcknowledged(message('step.zones-acknowledged-again', 'the VM accepts new zones again'))
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
