// The management VM's node loses power. Another node takes over the VM, and keeps it when the lost node returns.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'zstack',
    title: "Power loss on the management VM's node: the VM fails over, no failback when the node returns",
    needs: ['power'],
    disruption: { failure: 'node-loss' },
    covers: ['ZST-28', 'ZST-29', 'ZST-66', 'ZST-67'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster, story } = t
    const { timeouts } = zstack
    const lost = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(lost, { rows: ['ZST-28', 'ZST-29'] })
    await zstack.expectHostsConnected()

    await using loss = await cluster.inject(powerOff(lost))
    const primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-66'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
      { rows: ['ZST-66'] },
    )
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts, rows: ['ZST-66'] })

    await loss.hold(timeouts.told, story.signal)

    await loss.heal()
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-67'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-67'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-67'] })
  },
)
