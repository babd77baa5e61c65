// The node that runs the management VM is cut off, ten times, whichever it is: each time is measured from the loss to
// the end of the old copy, and to the answer of the new one, and what the first losses leave behind shows at the last.
import { again, message } from 'haywire'
import { isolate } from 'haywire/faults'
import { vitalNetworks, zstackScenario } from 'haywire/zstack'

const losses = 10

export default zstackScenario(
  'zstack/network-losses-in-a-row',
  {
    title: 'Whichever node runs the management VM and loses its networks, another one runs it, again and again',
    long: true,
    covers: ['ZST-69', 'ZST-81'],
    checks: ['gives-up-before-takeover', 'last-failover-is-like-the-first'],
    limit: '30min',
    needs: ['firewall'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    let holder = await zstack.holder()

    await again(losses, zstack, async () => {
      const lost = holder
      story.stage('fault')
      await using cut = await cluster.inject(isolate(lost, { from: vitalNetworks(lost) }))
      story.stage('observe')
      holder = await zstack.expectMovedFrom(lost, { rows: ['ZST-69', 'ZST-81'] })
      await zstack.expectAcknowledged(
        message('step.zones-acknowledged-by-vm-on-its-new-node', 'zones are acknowledged by the VM on its new node'),
        { rows: ['ZST-69'] },
      )
      story.stage('heal')
      await cut.heal()
      story.stage('settle')
      await zstack.expectSteady({ within: patience.rejoined, rows: ['ZST-69'] })
      // Consoles are asked every 5 s whether the cluster is whole: the next loss must not come before their answer.
      await zstack.expectStaysOn(holder, { for: patience.takenOver })
    })
    await zstack.expectHostsConnected({ within: patience.hosts, rows: ['ZST-69'] })
  },
)
