// The management VM's node loses power, then the one that took the VM over: the last one runs nothing alone. They come
// back one at a time.
import { message } from 'haywire'
import { powerOff } from 'haywire/faults'
import { outageWithoutMajority, servedOtherwise, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/power-losses-in-a-row',
  {
    title:
      'The management VM moves after the first loss, runs nowhere after the second, and runs again, once, when one of the two is back',
    long: true,
    covers: ['ZST-01', 'ZST-66', 'ZST-72'],
    checks: [...servedOtherwise, 'minority-holds-nothing', 'lost-nodes-are-told'],
    limits: { outageMs: outageWithoutMajority },
    limit: '10min',
    needs: ['power', 'three-nodes'],
  },
  async zstack => {
    const { cluster, story, patience } = zstack
    const first = await zstack.holder()

    story.stage('steady')
    await zstack.expectWhole(first)

    story.stage('fault')
    await using firstLoss = await cluster.inject(powerOff(first))
    story.stage('observe')
    const second = await zstack.expectMovedFrom(first, { rows: ['ZST-66'] })
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-after-first-loss', 'zones are acknowledged after the first loss'),
      { rows: ['ZST-01', 'ZST-66'] },
    )

    story.stage('fault')
    await using secondLoss = await cluster.inject(powerOff(second))
    story.stage('observe')
    const left = cluster.nodes.find(({ name }) => name !== first.name && name !== second.name)
    if (!left) throw new Error('two nodes are lost, and there are no more')
    await zstack.expectNoApi({ for: patience.takenOver, rows: ['ZST-01', 'ZST-72'] })
    await zstack.expectNowhere(left, { within: patience.ended, rows: ['ZST-72'] })

    await firstLoss.hold(patience.told, story.signal)

    story.stage('heal')
    await firstLoss.heal()
    story.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-when-one-of-them-back', 'zones are acknowledged when one of them is back'),
      { rows: ['ZST-72'] },
    )
    const holder = await zstack.holder([left])

    story.stage('heal')
    await secondLoss.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { by: second, within: patience.rejoined, rows: ['ZST-72'] })
    await zstack.expectStaysOn(holder, { for: patience.takenOver })
    await zstack.expectHostsConnected({ within: patience.hosts, rows: ['ZST-72'] })
  },
)
