// The switch of the management network restarts: no node is better off than another, so nothing may move or end.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { managementNetwork, zstackScenario } from 'haywire/zstack'

const lasts = '15s'

export default zstackScenario(
  'zstack/management-network-lost-everywhere',
  {
    title:
      'When all nodes lose the management network the management VM goes on where it is, and answers when it is back',
    checks: ['one-start-for-each-fault'],
    limit: '8min',
    needs: ['firewall', 'storage-network'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()

    story.stage('steady')
    await zstack.expectWhole(holder)

    story.stage('fault')
    const losses = await Promise.all(
      cluster.nodes.map(node => cluster.inject(isolate(node, { from: [managementNetwork] }))),
    )
    story.stage('observe')
    await Promise.all([
      // Ports that are cut at a switch take the consoles away, too.
      zstack.expectStaysOn(holder, { for: lasts, needs: ['packet-filter'] }),
      ...losses.map(loss => loss.hold(lasts, story.signal)),
    ])

    story.stage('heal')
    await Promise.all(losses.map(loss => loss.heal()))
    story.stage('settle')
    await zstack.expectAcknowledged(message('step.zones-acknowledged-again', 'zones are acknowledged again'))
    await zstack.expectStaysOn(holder, { for: patience.takenOver })
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
