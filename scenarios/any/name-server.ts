// The name server that all nodes ask gives no answer, and then wrong ones: what serves may not depend on it.
import { nameServer } from '../../harness/faults/name-server.ts'
import type { AnyScenario } from '../../harness/systems/any-cluster.ts'

export default {
  id: 'any/name-server',
  title: 'While the name server is gone, and while it answers wrongly, the service stays where it is',
  befalls: 'the name server fails',
  needs: ['root-shell', 'nft', 'python'],
  async body(any) {
    const { cluster, story } = any
    const holder = await any.holder()
    for (const failure of ['gone', 'wrong address'] as const) {
      story.stage('fault')
      await using failing = await cluster.injectAll(cluster.nodes.map(node => nameServer(node, failure)))
      story.stage('observe')
      await any.expectStays(holder)
      await any.expectServed([holder])

      story.stage('heal')
      await failing.heal()
    }
    story.stage('settle')
    await any.expectWhole()
  },
} satisfies AnyScenario
