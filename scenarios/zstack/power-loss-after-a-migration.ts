// The management VM is live-migrated to a node that also runs business VMs, and that node loses power. Writes made
// since the migration must be in the VM's image, and the restarted platform must recover the business VMs.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import {
  savePlatformState,
  expectRunsWithout,
  expectStillDeleted,
  expectVm,
  makeAndDelete,
  moveVm,
  startVmByHand,
  vmsOn,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      "Power loss on the management VM's node after a live migration: no data loss, business VMs follow their HA level",
    needs: ['power', 'business-vms'],
    disruption: { failure: 'node-loss', affects: 'standby', primary: 'may-move', checkSurvivors: false },
    checks: ['business-vms-by-their-level'],
    exemptions: [
      {
        checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time'],
        during: 'fault',
        why: message('exemption.migration', 'a live migration pauses the management VM and loads its nodes'),
      },
    ],
    covers: ['ZST-36', 'ZST-66', 'ZST-76'],
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const first = await zstack.primary()
    const [lost] = zstack.othersThan(first)

    t.stage('steady')
    const { neverStop, none } = await vmsOn(zstack, lost)

    t.stage('fault')
    await using hands = await cluster.inject(savePlatformState(cluster))
    await moveVm(zstack, first, { to: lost, by: 'address', rows: ['ZST-36'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-moved', 'the VM accepts new zones after its migration'),
    )
    const deleted = await makeAndDelete(zstack)
    await using loss = await cluster.inject(powerOff(lost))
    t.stage('observe')
    const primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-66'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-started-anew', 'the restarted VM accepts new zones'),
      { rows: ['ZST-66'] },
    )
    await expectStillDeleted(zstack, deleted)
    await expectRunsWithout(zstack, lost, neverStop, { rows: ['ZST-76'] })

    t.stage('heal')
    await loss.heal()
    t.stage('settle')
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
    await expectVm(zstack, none, 'stays stopped', { within: timeouts.hosts })
    await startVmByHand(zstack, none)
    await hands.heal()
  },
)
