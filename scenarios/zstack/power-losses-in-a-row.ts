// The management VM's node loses power, then so does the node that took over. The last node has no quorum and must not
// run the VM. The two nodes come back one at a time.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { outageWithoutMajority, servedOtherwise, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/power-losses-in-a-row',
  {
    title:
      'Two power losses in a row: failover, then no management VM without quorum, then one restart when a node returns',
    long: true,
    covers: ['ZST-01', 'ZST-66', 'ZST-72'],
    checks: [...servedOtherwise, 'minority-holds-nothing', 'lost-nodes-are-told'],
    limits: { outageMs: outageWithoutMajority },
    limit: '10min',
    needs: ['power', 'three-nodes'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const first = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(first)

    story.stage('fault')
    await using firstLoss = await cluster.inject(powerOff(first))
    story.stage('observe')
    const second = await zstack.expectMovedFrom(first, { rows: ['ZST-66'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-after-first-loss', 'the VM accepts new zones after the first power loss'),
      { rows: ['ZST-01', 'ZST-66'] },
    )

    story.stage('fault')
    await using secondLoss = await cluster.inject(powerOff(second))
    story.stage('observe')
    const left = cluster.nodes.find(({ name }) => name !== first.name && name !== second.name)
    if (!left)
      throw new Error('this scenario needs a third node, but the cluster has only the two that were powered off')
    await zstack.expectNoApi({ for: timeouts.takenOver, rows: ['ZST-01', 'ZST-72'] })
    await zstack.expectNowhere(left, { within: timeouts.ended, rows: ['ZST-72'] })

    await firstLoss.hold(timeouts.told, story.signal)

    story.stage('heal')
    await firstLoss.heal()
    story.stage('observe')
    await zstack.expectAcknowledged(
      message(
        'step.zones-acknowledged-when-one-of-them-back',
        'the VM accepts new zones when one of the two nodes is back',
      ),
      { rows: ['ZST-72'] },
    )
    const primary = await zstack.primary([left])

    story.stage('heal')
    await secondLoss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: second, within: timeouts.rejoined, rows: ['ZST-72'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-72'] })
  },
)
