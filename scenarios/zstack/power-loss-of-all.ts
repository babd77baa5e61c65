// All nodes lose power at once. Only a majority comes back at first, which must be enough to run the management VM.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { outageWithoutMajority, servedOtherwise, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/power-loss-of-all',
  {
    title: 'Power loss on all nodes: the management VM restarts as soon as two of three are back, no data loss',
    long: true,
    covers: ['ZST-01', 'ZST-72'],
    checks: [...servedOtherwise, 'minority-holds-nothing'],
    limits: { outageMs: outageWithoutMajority },
    limit: '8min',
    needs: ['power'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const first = await zstack.primary()
    const others = zstack.othersThan(first)

    story.stage('steady')
    await zstack.expectHealthy(first)

    story.stage('fault')
    // The node that ran the VM stays off: the others must not wait for it.
    await using last = await cluster.inject(powerOff(first))
    const losses = await Promise.all(others.map(node => cluster.inject(powerOff(node))))
    story.stage('observe')
    await zstack.expectNoApi({ for: '3s', rows: ['ZST-72'] })

    story.stage('heal')
    await Promise.all(losses.map(loss => loss.heal()))
    story.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-with-two-of-three-nodes', 'the VM accepts new zones with two of three nodes up'),
      { rows: ['ZST-01', 'ZST-72'] },
    )
    const primary = await zstack.primary(others)

    story.stage('heal')
    await last.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: first, within: timeouts.rejoined, rows: ['ZST-72'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-72'] })
  },
)
