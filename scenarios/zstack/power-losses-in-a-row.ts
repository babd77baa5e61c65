// The management VM's node loses power, then so does the node that took over. The last node has no quorum and must not
// run the VM. The two nodes come back one at a time.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { outageWithoutMajority } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      'Two power losses in a row: failover, then no management VM without quorum, then one restart when a node returns',
    needs: ['power', 'three-nodes'],
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    checks: ['no-primary-without-quorum', 'lost-nodes-reported'],
    limits: { outageMs: outageWithoutMajority },
    covers: ['ZST-01', 'ZST-66', 'ZST-72'],
    long: true,
  },
  async t => {
    const { zstack, cluster, story } = t
    const { timeouts } = zstack
    const first = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(first)

    await using firstLoss = await cluster.inject(powerOff(first))
    const second = await zstack.expectMovedFrom(first, { rows: ['ZST-66'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-after-first-loss', 'the VM accepts new zones after the first power loss'),
      { rows: ['ZST-01', 'ZST-66'] },
    )

    await using secondLoss = await cluster.inject(powerOff(second))
    const left = cluster.nodes.find(({ name }) => name !== first.name && name !== second.name)
    if (!left)
      throw new Error('this scenario needs a third node, but the cluster has only the two that were powered off')
    await zstack.expectNoApi({ for: timeouts.takenOver, rows: ['ZST-01', 'ZST-72'] })
    await zstack.expectNowhere(left, { within: timeouts.ended, rows: ['ZST-72'] })

    await firstLoss.hold(timeouts.told, story.signal)

    await firstLoss.heal()
    await zstack.expectAcknowledged(
      message(
        'step.zones-acknowledged-when-one-of-them-back',
        'the VM accepts new zones when one of the two nodes is back',
      ),
      { rows: ['ZST-72'] },
    )
    const primary = await zstack.primary([left])

    await secondLoss.heal()
    await zstack.expectHealthy(primary, { by: second, within: timeouts.rejoined, rows: ['ZST-72'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-72'] })
  },
)
