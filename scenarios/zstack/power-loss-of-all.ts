// All nodes lose power at once, and only a majority comes back: that is enough.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { outageWithoutMajority, servedOtherwise, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/power-loss-of-all',
  {
    title:
      'After all nodes lost power the management VM runs again as soon as two of three are back, with all its data',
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
    // The one that ran the VM stays away: nobody may wait for it.
    await using last = await cluster.inject(powerOff(first))
    const losses = await Promise.all(others.map(node => cluster.inject(powerOff(node))))
    story.stage('observe')
    await zstack.expectNoApi({ for: '3s', rows: ['ZST-72'] })

    story.stage('heal')
    await Promise.all(losses.map(loss => loss.heal()))
    story.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-with-two-of-three-nodes', 'zones are acknowledged with two of three nodes'),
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
