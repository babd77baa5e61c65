// Each service of the primary is killed in turn.
import { message, scenario } from 'haywire'

export default scenario(
  {
    title: 'When a service of the node that holds the service is killed clients are served again, by one node alone',
    needs: ['root-shell', 'services'],
    disruption: { failure: 'degraded' },
    systems: ['described'],
  },
  async t => {
    for (const service of t.services) {
      const kill = t.killService(await t.primary(), service)
      t.stage('fault')
      await using fault = await t.cluster.inject(kill)
      t.stage('observe')
      await t.step(
        message('step.cluster-left-to-itself', 'the cluster is left to itself for {time}', { time: t.detectionTime }),
        () => fault.hold(t.detectionTime, t.signal),
      )

      t.stage('heal')
      await fault.heal()
      t.stage('settle')
      await t.expectHealthy()
      await t.expectServed(t.cluster.nodes)
    }
  },
)
