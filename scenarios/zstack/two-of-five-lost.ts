// A five-node cluster tolerates the loss of two nodes, because the other three keep quorum.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/two-of-five-lost',
  {
    title: "Power loss on two of five nodes, including the management VM's node: the VM fails over",
    covers: ['ZST-75'],
    limit: '10min',
    needs: ['power', 'five-nodes'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const lost = await zstack.primary()
    const [other, left] = zstack.othersThan(lost)

    story.stage('steady')
    await zstack.expectHealthy(lost, { by: left })

    story.stage('fault')
    await using firstLoss = await cluster.inject(powerOff(other))
    await using secondLoss = await cluster.inject(powerOff(lost))
    story.stage('observe')
    await zstack.expectAcknowledged(
      message(
        'step.zones-acknowledged-with-three-nodes-of-five',
        'the VM accepts new zones with three of five nodes up',
      ),
      { rows: ['ZST-75'] },
    )
    const primary = await zstack.primary([left])

    story.stage('heal')
    await firstLoss.heal()
    await secondLoss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-75'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-75'] })
  },
)
