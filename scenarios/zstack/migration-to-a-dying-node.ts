// The destination node loses power during a live migration. The management VM must keep running on the source node.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { beginToMove, expectStays, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/migration-to-a-dying-node',
  {
    title: 'Power loss on the destination during a live migration: the management VM stays and keeps serving',
    covers: ['ZST-40'],
    checks: ['planned-work-interrupts-nobody'],
    limit: '6min',
    needs: ['power'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()
    const [, dying] = zstack.othersThan(primary)

    story.stage('fault')
    const moving = await beginToMove(zstack, primary, dying)
    await using loss = await cluster.inject(powerOff(dying))
    story.stage('observe')
    await expectStays(zstack, primary, moving)
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-where-it', 'the VM accepts new zones on the same node'),
      { rows: ['ZST-40'] },
    )

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: dying, within: timeouts.rejoined })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
