// The management VM has just moved, while it ran, to a node that runs business VMs as well, and that node loses power: what
// was written since the move has to be in the image, and the platform that is started anew looks after the VMs.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import {
  byHand,
  expectRunsWithout,
  expectStillDeleted,
  expectVm,
  makeAndDelete,
  moveVm,
  startVmByHand,
  vmsOn,
  zstackScenario,
} from 'haywire/zstack'

export default zstackScenario(
  'zstack/power-loss-after-a-migration',
  {
    title:
      'When the node to which the management VM has moved loses power, all that was changed since is kept, and its business VMs go on by their level',
    covers: ['ZST-36', 'ZST-66', 'ZST-76'],
    checks: ['business-vms-by-their-level'],
    limit: '10min',
    needs: ['power', 'business-vms'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const first = await zstack.holder()
    const [lost] = zstack.othersThan(first)

    story.stage('steady')
    const { neverStop, none } = await vmsOn(zstack, lost)

    story.stage('fault')
    await using hands = await cluster.inject(byHand(cluster))
    await moveVm(zstack, first, { to: lost, by: 'address', rows: ['ZST-36'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-moved', 'zones are acknowledged by the VM that has moved'),
    )
    const deleted = await makeAndDelete(zstack)
    await using loss = await cluster.inject(powerOff(lost))
    story.stage('observe')
    const holder = await zstack.expectMovedFrom(lost, { rows: ['ZST-66'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-started-anew', 'zones are acknowledged by the VM that was started anew'),
      { rows: ['ZST-66'] },
    )
    await expectStillDeleted(zstack, deleted)
    await expectRunsWithout(zstack, lost, neverStop, { rows: ['ZST-76'] })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { by: lost, within: patience.rejoined })
    await zstack.expectHostsConnected({ within: patience.hosts })
    await expectVm(zstack, none, 'stays stopped', { within: patience.hosts })
    await startVmByHand(zstack, none)
    await hands.heal()
  },
)
