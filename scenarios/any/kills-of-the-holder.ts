// Each service of the node that holds the service dies at once, one after the other.
import type { AnyScenario, AnyServices } from '../../harness/systems/any-cluster.ts'

export default {
  id: 'any/kills-of-the-holder',
  title: 'When a service of the node that holds the service is killed clients are served again, by one node alone',
  befalls: "the holder's services are killed",
  needs: ['root-shell', 'services'],
  async body(any: AnyServices) {
    const { cluster, story } = any
    for (const service of any.services) {
      const kill = any.killed(await any.holder(), service)
      story.stage('fault')
      await using killed = await cluster.inject(kill)
      story.stage('observe')
      await story.step(`the cluster is left to itself for ${any.noticed}`, () => killed.hold(any.noticed, story.signal))

      story.stage('heal')
      await killed.heal()
      story.stage('settle')
      await any.expectWhole()
      await any.expectServed(cluster.nodes)
    }
  },
} satisfies AnyScenario
