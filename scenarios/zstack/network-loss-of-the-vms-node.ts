// The management VM's node is isolated but keeps running. It must stop its copy of the VM before another one starts.
import { message, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { expectCopyEnded, vitalNetworks } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Management VM's node isolated: the VM fails over, no split brain, no failback",
    needs: ['firewall'],
    disruption: { failure: 'partition' },
    covers: ['ZST-69', 'ZST-81'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const lost = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(lost)

    await using loss = await cluster.inject(isolate(lost, { from: vitalNetworks(lost) }))
    // Disabling a port at the switch also cuts off SSH, so this step needs a packet filter.
    await expectCopyEnded(zstack, lost, { rows: ['ZST-81'], needs: ['packet-filter'] })
    const primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-69', 'ZST-81'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
      { rows: ['ZST-69'] },
    )
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts, rows: ['ZST-69'] })

    await loss.heal()
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-69'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-69'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-69'] })
  },
)
