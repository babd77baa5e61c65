// Each service of the primary hangs in turn: it keeps its connections, answers nobody, and later resumes.
import { message, scenario } from 'haywire'

export default scenario(
  {
    title:
      'When a service of the node that holds the service hangs and goes on clients are served, and nothing is lost',
    needs: ['root-shell', 'services'],
    disruption: { failure: 'degraded' },
    systems: ['described'],
  },
  async t => {
    for (const service of t.services) {
      const hang = t.pauseService(await t.primary(), service)
      t.stage('fault')
      await using fault = await t.cluster.inject(hang)
      t.stage('observe')
      await t.step(message('step.it-hangs', 'it hangs for {time}', { time: t.detectionTime }), () =>
        fault.hold(t.detectionTime, t.signal),
      )

      t.stage('heal')
      await fault.heal()
      t.stage('settle')
      await t.expectHealthy()
      await t.expectServed(t.cluster.nodes)
    }
  },
)
