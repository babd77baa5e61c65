// Two of three nodes lose power. The last node has no quorum and must stop the management VM, which restarts once when
// a second node is back.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { outageWithoutMajority } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Power loss on two of three nodes: no management VM without quorum, one restart when a node returns',
    needs: ['power', 'three-nodes'],
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    checks: ['no-primary-without-quorum', 'lost-nodes-reported'],
    limits: { outageMs: outageWithoutMajority },
    covers: ['ZST-01', 'ZST-72'],
    smoke: true,
  },
  async t => {
    const { zstack, cluster, story } = t
    const { timeouts } = zstack
    // Keep the VM's node running, so that it has to stop a working copy.
    const left = await zstack.primary()
    const [first, second] = zstack.othersThan(left)

    t.stage('steady')
    await zstack.expectHealthy(left)

    t.stage('fault')
    await using firstLoss = await cluster.inject(powerOff(first))
    await using secondLoss = await cluster.inject(powerOff(second))
    t.stage('observe')
    await zstack.expectNowhere(left, { within: timeouts.ended, rows: ['ZST-72'] })
    await zstack.expectNoApi({ for: timeouts.takenOver, rows: ['ZST-01', 'ZST-72'] })

    await firstLoss.hold(timeouts.told, story.signal)

    t.stage('heal')
    await firstLoss.heal()
    t.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-when-second-node-back', 'the VM accepts new zones when a second node is back'),
      { rows: ['ZST-72'] },
    )
    const primary = await zstack.primary([left])

    t.stage('heal')
    await secondLoss.heal()
    t.stage('settle')
    await zstack.expectHealthy(primary, { by: second, within: timeouts.rejoined, rows: ['ZST-72'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-72'] })
  },
)
