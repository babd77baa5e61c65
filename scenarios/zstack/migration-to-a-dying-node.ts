// The node that the management VM is moving to loses power in the middle: the VM goes on where it is.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { beginToMove, expectStays, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/migration-to-a-dying-node',
  {
    title:
      'When the node that the management VM is moving to loses power, the VM goes on where it is, and serves its clients',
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
      message('step.zones-acknowledged-by-vm-where-it', 'zones are acknowledged by the VM where it is'),
      { rows: ['ZST-40'] },
    )

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { by: dying, within: patience.rejoined })
    await zstack.expectHostsConnected({ within: patience.hosts })
  },
)
