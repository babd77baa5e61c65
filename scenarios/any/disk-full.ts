// The primary's database disk fills up, and is then freed.
import { message, scenario } from 'haywire'
import { diskFull } from 'haywire/faults'

export default scenario(
  {
    title:
      'When the disk of the node that holds the service is full clients are served, and nothing acknowledged is lost',
    needs: ['root-shell', 'database-disk'],
    disruption: { failure: 'disk-full' },
  },
  async t => {
    t.stage('fault')
    await using fault = await t.cluster.inject(diskFull(await t.primary()))
    t.stage('observe')
    await t.step(
      message('step.cluster-left-to-itself', 'the cluster is left to itself for {time}', { time: '60s' }),
      () => fault.hold('60s', t.signal),
    )
    await t.expectServed(t.cluster.nodes)

    t.stage('heal')
    await fault.heal()
    t.stage('settle')
    await t.expectHealthy()
  },
)
