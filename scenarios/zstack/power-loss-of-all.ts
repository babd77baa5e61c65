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
    const { cluster, story, patience } = zstack
    const first = await zstack.holder()
    const others = zstack.othersThan(first)

    story.stage('steady')
    await zstack.expectWhole(first)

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
    const holder = await zstack.holder(others)

    story.stage('heal')
    await last.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { by: first, within: patience.rejoined, rows: ['ZST-72'] })
    await zstack.expectStaysOn(holder, { for: patience.takenOver })
    await zstack.expectHostsConnected({ within: patience.hosts, rows: ['ZST-72'] })
  },
)
