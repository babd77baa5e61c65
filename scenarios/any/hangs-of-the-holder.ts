// Each service of the node that holds the service hangs, one after the other: it keeps its connections, answers nobody, and
// later goes on as if nothing had been.
import type { AnyScenario, AnyServices } from '../../harness/systems/any-cluster.ts'

export default {
  id: 'any/hangs-of-the-holder',
  title: 'When a service of the node that holds the service hangs and goes on clients are served, and nothing is lost',
  befalls: "the holder's services hang",
  needs: ['root-shell', 'services'],
  async body(any: AnyServices) {
    const { cluster, story } = any
    for (const service of any.services) {
      const hang = any.hangs(await any.holder(), service)
      story.stage('fault')
      await using hanging = await cluster.inject(hang)
      story.stage('observe')
      await story.step(`it hangs for ${any.noticed}`, () => hanging.hold(any.noticed, story.signal))

      story.stage('heal')
      await hanging.heal()
      story.stage('settle')
      await any.expectWhole()
      await any.expectServed(cluster.nodes)
    }
  },
} satisfies AnyScenario
