// The management network's switch restarts. All nodes are equally affected, so the VM must neither move nor stop.
import { message, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { managementNetwork } from 'haywire/zstack'

const lasts = '15s'

export default scenario(
  {
    system: 'zstack',
    title: 'Management network lost on all nodes: no failover, and the management VM responds when the network is back',
    needs: ['firewall', 'storage-network'],
    disruption: { failure: 'degraded', affects: 'all' },
    checks: ['no-needless-restarts'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster, story } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(primary)

    t.stage('fault')
    const losses = await Promise.all(
      cluster.nodes.map(node => cluster.inject(isolate(node, { from: [managementNetwork] }))),
    )
    t.stage('observe')
    await Promise.all([
      // Disabling ports at the switch also cuts off SSH, so this step needs a packet filter.
      zstack.expectStaysOn(primary, { for: lasts, needs: ['packet-filter'] }),
      ...losses.map(loss => loss.hold(lasts, story.signal)),
    ])

    t.stage('heal')
    await Promise.all(losses.map(loss => loss.heal()))
    t.stage('settle')
    await zstack.expectAcknowledged(message('step.zones-acknowledged-again', 'the VM accepts new zones again'))
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
