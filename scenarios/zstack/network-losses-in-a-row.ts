// The node that currently runs the management VM is isolated, ten times. Each round measures when the old copy stops
// and when the new one responds. State leaked by the early failovers shows up in the last one.
import { message, repeatFailure, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { vitalNetworks } from 'haywire/zstack'

const losses = 10

export default scenario(
  {
    system: 'zstack',
    title: "Management VM's node isolated repeatedly: the VM fails over every time",
    needs: ['firewall'],
    disruption: { failure: 'partition' },
    checks: ['no-failover-degradation'],
    covers: ['ZST-69', 'ZST-81'],
    timeout: '30min',
    long: true,
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    let primary = await zstack.primary()

    await repeatFailure(losses, zstack, async () => {
      const lost = primary
      await using cut = await cluster.inject(isolate(lost, { from: vitalNetworks(lost) }))
      primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-69', 'ZST-81'] })
      await zstack.expectAcknowledged(
        message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
        { rows: ['ZST-69'] },
      )
      await cut.heal()
      await zstack.expectSteady({ within: timeouts.rejoined, rows: ['ZST-69'] })
      // Cluster health is sampled every 5 s. Wait for a sample before the next partition.
      await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-69'] })
  },
)
