// The node that currently runs the management VM is isolated, ten times. Each round measures when the old copy stops
// and when the new one responds. State leaked by the early failovers shows up in the last one.
import { repeatFailure, message } from 'haywire'
import { isolate } from 'haywire/faults'
import { vitalNetworks, zstackScenario } from 'haywire/zstack'

const losses = 10

export default zstackScenario(
  'zstack/network-losses-in-a-row',
  {
    title: "Management VM's node isolated repeatedly: the VM fails over every time",
    long: true,
    covers: ['ZST-69', 'ZST-81'],
    checks: ['gives-up-before-takeover', 'last-failover-is-like-the-first'],
    limit: '30min',
    needs: ['firewall'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    let primary = await zstack.primary()

    await repeatFailure(losses, zstack, async () => {
      const lost = primary
      story.stage('fault')
      await using cut = await cluster.inject(isolate(lost, { from: vitalNetworks(lost) }))
      story.stage('observe')
      primary = await zstack.expectMovedFrom(lost, { rows: ['ZST-69', 'ZST-81'] })
      await zstack.expectAcknowledged(
        message('step.zones-acknowledged-by-vm-on-its-new-node', 'the VM accepts new zones on its new node'),
        { rows: ['ZST-69'] },
      )
      story.stage('heal')
      await cut.heal()
      story.stage('settle')
      await zstack.expectSteady({ within: timeouts.rejoined, rows: ['ZST-69'] })
      // Cluster health is sampled every 5 s. Wait for a sample before the next partition.
      await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-69'] })
  },
)
