// All nodes lose power at once. Only a majority comes back at first, which must be enough to run the management VM.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    system: 'zstack',
    title: 'Power loss on all nodes: the management VM restarts as soon as two of three are back, no data loss',
    needs: ['power'],
    disruption: { failure: 'node-loss', affects: 'all' },
    checks: ['no-primary-without-quorum'],
    covers: ['ZST-01', 'ZST-72'],
    timeout: '8min',
    long: true,
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const first = await zstack.primary()
    const others = zstack.othersThan(first)

    t.stage('steady')
    await zstack.expectHealthy(first)

    t.stage('fault')
    // The node that ran the VM stays off: the others must not wait for it.
    await using last = await cluster.inject(powerOff(first))
    const losses = await Promise.all(others.map(node => cluster.inject(powerOff(node))))
    t.stage('observe')
    await zstack.expectNoApi({ for: '3s', rows: ['ZST-72'] })

    t.stage('heal')
    await Promise.all(losses.map(loss => loss.heal()))
    t.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-with-two-of-three-nodes', 'the VM accepts new zones with two of three nodes up'),
      { rows: ['ZST-01', 'ZST-72'] },
    )
    const primary = await zstack.primary(others)

    t.stage('heal')
    await last.heal()
    t.stage('settle')
    await zstack.expectHealthy(primary, { by: first, within: timeouts.rejoined, rows: ['ZST-72'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-72'] })
  },
)
