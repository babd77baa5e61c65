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
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()
    const [, dying] = zstack.othersThan(holder)

    story.stage('fault')
    const moving = await beginToMove(zstack, holder, dying)
    await using loss = await cluster.inject(powerOff(dying))
    story.stage('observe')
    await expectStays(zstack, holder, moving)
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-where-it', 'the VM accepts new zones on the same node'),
      { rows: ['ZST-40'] },
    )

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { by: dying, within: patience.rejoined })
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
