// All nodes lose power at once, and get it back.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    title: 'All nodes lose power: the cluster recovers, no data loss',
    needs: ['power'],
    disruption: { failure: 'node-loss', affects: 'all' },
  },
  async t => {
    t.stage('steady')
    await t.expectServed(t.cluster.nodes)
    // A cluster that does not sync needs writes to lose.
    await t.story.pause(message('step.clients-go', 'clients go on for {time}', { time: '5s' }), '5s')

    t.stage('fault')
    const faults = await Promise.all(t.cluster.nodes.map(node => t.cluster.inject(powerOff(node))))
    await Promise.all(faults.map(fault => fault.hold('10s', t.signal)))

    t.stage('heal')
    await Promise.all(faults.map(fault => fault.heal()))
    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
