// The management VM's node loses power. Another node takes over the VM, and keeps it when the lost node returns.
import { message } from 'haywire'
import { nodeLossChecks } from 'haywire/checks'
import { powerOff } from 'haywire/faults'
import { servedOtherwise, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/power-loss-of-the-vms-node',
  {
    title: "Power loss on the management VM's node: the VM fails over, no failback when the node returns",
    covers: ['ZST-28', 'ZST-29', 'ZST-66', 'ZST-67'],
    checks: [...servedOtherwise, ...nodeLossChecks],
    limit: '8min',
    needs: ['power'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const lost = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(lost, { rows: ['ZST-28', 'ZST-29'] })
    await zstack.expectHostsConnected()

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(lost))
    story.stage('observe')
    const primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-66'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
      { rows: ['ZST-66'] },
    )
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts, rows: ['ZST-66'] })

    await loss.hold(timeouts.told, story.signal)

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-67'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-67'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-67'] })
  },
)
