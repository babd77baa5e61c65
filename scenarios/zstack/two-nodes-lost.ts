// Two of three nodes lose power. The last node has no quorum and must stop the management VM, which restarts once when
// a second node is back.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { outageWithoutMajority, servedOtherwise, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/two-nodes-lost',
  {
    title: 'Power loss on two of three nodes: no management VM without quorum, one restart when a node returns',
    smoke: true,
    covers: ['ZST-01', 'ZST-72'],
    checks: [...servedOtherwise, 'minority-holds-nothing', 'lost-nodes-are-told'],
    limits: { outageMs: outageWithoutMajority },
    limit: '10min',
    needs: ['power', 'three-nodes'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    // Keep the VM's node running, so that it has to stop a working copy.
    const left = await zstack.primary()
    const [first, second] = zstack.othersThan(left)

    story.stage('steady')
    await zstack.expectHealthy(left)

    story.stage('fault')
    await using firstLoss = await cluster.inject(powerOff(first))
    await using secondLoss = await cluster.inject(powerOff(second))
    story.stage('observe')
    await zstack.expectNowhere(left, { within: timeouts.ended, rows: ['ZST-72'] })
    await zstack.expectNoApi({ for: timeouts.takenOver, rows: ['ZST-01', 'ZST-72'] })

    await firstLoss.hold(timeouts.told, story.signal)

    story.stage('heal')
    await firstLoss.heal()
    story.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-when-second-node-back', 'the VM accepts new zones when a second node is back'),
      { rows: ['ZST-72'] },
    )
    const primary = await zstack.primary([left])

    story.stage('heal')
    await secondLoss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: second, within: timeouts.rejoined, rows: ['ZST-72'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-72'] })
  },
)
