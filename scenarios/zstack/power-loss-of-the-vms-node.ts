// The management VM's node loses power. Another node takes over the VM, and keeps it when the lost node returns.
import { message } from 'haywire'
import { whileLost } from 'haywire/checks'
import { powerOff } from 'haywire/faults'
import { servedOtherwise, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/power-loss-of-the-vms-node',
  {
    title: "Power loss on the management VM's node: the VM fails over, no failback when the node returns",
    covers: ['ZST-28', 'ZST-29', 'ZST-66', 'ZST-67'],
    checks: [...servedOtherwise, ...whileLost],
    limit: '8min',
    needs: ['power'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const lost = await zstack.holder()

    story.stage('steady')
    await zstack.expectWhole(lost, { rows: ['ZST-28', 'ZST-29'] })
    await zstack.expectHostsConnected()

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(lost))
    story.stage('observe')
    const holder = await zstack.expectMovedFrom(lost, { rows: ['ZST-66'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
      { rows: ['ZST-66'] },
    )
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: patience.hosts, rows: ['ZST-66'] })

    await loss.hold(patience.told, story.signal)

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { by: lost, within: patience.rejoined, rows: ['ZST-67'] })
    await zstack.expectStaysOn(holder, { for: patience.takenOver, rows: ['ZST-67'] })
    await zstack.expectHostsConnected({ within: patience.hosts, rows: ['ZST-67'] })
  },
)
