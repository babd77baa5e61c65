// The node that holds the service has a neighbour that takes what it can get: the processors, then the disk, then the
// memory. Want of memory comes last, as it keeps the disk busy, too.
import { diskTraffic } from '../../harness/faults/disk-traffic.ts'
import { lessMemory } from '../../harness/faults/less-memory.ts'
import { lessProcessor } from '../../harness/faults/less-processor.ts'
import type { AnyScenario } from '../../harness/systems/any-cluster.ts'

export default {
  id: 'any/greedy-neighbour',
  title:
    'When a neighbour takes processors, memory or disk from the node that holds the service clients are served, and nothing is lost',
  befalls: 'the holder has a greedy neighbour',
  needs: ['root-shell', 'python', 'quotas', 'own-memory'],
  async body(any) {
    const { cluster, story } = any
    const greedy = [
      () => any.holder().then(holder => lessProcessor(holder, 20)),
      () => any.holder().then(diskTraffic),
      () => any.holder().then(holder => lessMemory(holder, 10)),
    ]
    for (const next of greedy) {
      story.stage('fault')
      await using taking = await cluster.inject(await next())
      story.stage('observe')
      await story.step(`the cluster is left to itself for ${any.noticed}`, () => taking.hold(any.noticed, story.signal))
      await any.expectServed(cluster.nodes)

      story.stage('heal')
      await taking.heal()
      story.stage('settle')
      await any.expectWhole()
    }
  },
} satisfies AnyScenario
