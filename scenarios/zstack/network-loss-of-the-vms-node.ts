// The management VM's node is isolated but keeps running. It must stop its copy of the VM before another one starts.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { expectCopyEnded, vitalNetworks, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/network-loss-of-the-vms-node',
  {
    title: "Management VM's node isolated: the VM fails over, no split brain, no failback",
    covers: ['ZST-69', 'ZST-81'],
    checks: ['gives-up-before-takeover', 'one-start-for-each-fault', 'what-runs-answers'],
    limit: '8min',
    needs: ['firewall'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const lost = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(lost)

    story.stage('fault')
    await using loss = await cluster.inject(isolate(lost, { from: vitalNetworks(lost) }))
    story.stage('observe')
    // Disabling a port at the switch also cuts off SSH, so this step needs a packet filter.
    await expectCopyEnded(zstack, lost, { rows: ['ZST-81'], needs: ['packet-filter'] })
    const primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-69', 'ZST-81'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
      { rows: ['ZST-69'] },
    )
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts, rows: ['ZST-69'] })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-69'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-69'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-69'] })
  },
)
