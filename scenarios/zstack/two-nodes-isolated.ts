// Two of three nodes are isolated, including the management VM's node. All three keep running, but none has quorum, so
// none may run the VM. They reconnect one at a time.
import { message, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { expectCopyEnded, outageWithoutMajority, vitalNetworks } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Two of three nodes isolated: no management VM without quorum, one restart when a node reconnects',
    needs: ['firewall', 'three-nodes'],
    disruption: { failure: 'partition', affects: 'several' },
    checks: ['no-primary-without-quorum'],
    exemptions: [
      {
        checks: ['service-responds'],
        during: 'fault',
        why: message(
          'exemption.vm-unreachable',
          'a console may show the management VM on a node that clients cannot reach',
        ),
      },
    ],
    limits: { outageMs: outageWithoutMajority },
    covers: ['ZST-72', 'ZST-81'],
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [other, left] = zstack.othersThan(primary)

    t.stage('steady')
    await zstack.expectHealthy(primary, { by: left })

    t.stage('fault')
    await using first = await cluster.inject(isolate(other, { from: vitalNetworks(other) }))
    await using second = await cluster.inject(isolate(primary, { from: vitalNetworks(primary) }))
    t.stage('observe')
    await expectCopyEnded(zstack, primary, { rows: ['ZST-72', 'ZST-81'], needs: ['packet-filter'] })
    await zstack.expectNowhere(left, { within: timeouts.ended, rows: ['ZST-72', 'ZST-81'] })
    await zstack.expectNowhere(left, { for: timeouts.takenOver, rows: ['ZST-72', 'ZST-81'] })

    t.stage('heal')
    await first.heal()
    t.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-when-second-node-back', 'the VM accepts new zones when a second node is back'),
      { rows: ['ZST-72'] },
    )
    const next = await zstack.primary([left])

    t.stage('heal')
    await second.heal()
    t.stage('settle')
    await zstack.expectHealthy(next, { by: primary, within: timeouts.rejoined, rows: ['ZST-72'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-72'] })
  },
)
