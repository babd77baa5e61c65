// A five-node cluster tolerates the loss of two nodes, because the other three keep quorum.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'zstack',
    title: "Power loss on two of five nodes, including the management VM's node: the VM fails over",
    needs: ['power', 'five-nodes'],
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    covers: ['ZST-75'],
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const lost = await zstack.primary()
    const [other, left] = zstack.othersThan(lost)

    t.stage('steady')
    await zstack.expectHealthy(lost, { by: left })

    t.stage('fault')
    await using firstLoss = await cluster.inject(powerOff(other))
    await using secondLoss = await cluster.inject(powerOff(lost))
    t.stage('observe')
    await zstack.expectAcknowledged(
      message(
        'step.zones-acknowledged-with-three-nodes-of-five',
        'the VM accepts new zones with three of five nodes up',
      ),
      { rows: ['ZST-75'] },
    )
    const primary = await zstack.primary([left])

    t.stage('heal')
    await firstLoss.heal()
    await secondLoss.heal()
    t.stage('settle')
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-75'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-75'] })
  },
)
