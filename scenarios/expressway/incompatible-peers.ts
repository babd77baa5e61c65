// Adds incompatible machines to a cluster of one, one at a time. None may get the cluster's configuration, and both
// sides must have alarms until the machine is removed.
import { message, scenario } from 'haywire'
import { addPeer, expectNotSaved, removePeer, restart, type UnfitReason } from 'haywire/expressway'

/** For each incompatibility, the requirement that it violates and the alarms that both machines raise. */
const kinds: Partial<Record<UnfitReason, { row: string; alarms: string[] }>> = {
  role: { row: 'EXP-06', alarms: ['20004', '20006'] },
  version: { row: 'EXP-07', alarms: ['20008'] },
  platform: { row: 'EXP-08', alarms: ['20004', '20006'] },
}

export default scenario(
  {
    system: 'expressway',
    title: 'Incompatible machine added (version, platform, role, no DNS or NTP): it does not join or replicate',
    needs: ['alone', 'unfit', 'peers-by-name'],
    disruption: 'procedure',
    checks: ['gui-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    covers: ['EXP-06', 'EXP-07', 'EXP-08', 'EXP-15'],
    timeout: '120min',
    destroys: 'for good',
    long: true,
  },
  async t => {
    const { expressway, cluster, story } = t
    const { timeouts } = expressway
    const { unfit = {} } = cluster.target
    const [primary, ...others] = cluster.nodes
    if (!primary) throw new Error('the target has no nodes')
    const change = await expressway.change(primary, 'of-the-cluster')

    t.stage('observe')
    for (const node of others) {
      const kind = unfit[node.name]
      const expected = kind && kinds[kind]
      if (kind === 'name server' || kind === 'time server')
        // Try the IP address too: without DNS the name would be rejected only because it does not resolve.
        for (const address of [expressway.fullName(node), node.address('public')])
          await expectNotSaved(
            expressway,
            node,
            { 'Configuration primary': '1', 'Peer 1 address': address },
            { what: `a cluster of ${address} without ${kind === 'name server' ? 'DNS' : 'NTP'}`, rows: ['EXP-15'] },
          )
      if (!expected) continue
      const { row, alarms } = expected
      await addPeer(expressway, primary, node)
      await restart(expressway, node)
      await expressway.expectAlarms([primary, node], alarms, {
        besides: ['20003', '20012', '20016', '20017', '20021'],
        rows: [row],
      })
      await story.pause(
        message('step.machine-has-time-to-join', 'wait to see whether the machine joins'),
        timeouts.healthy,
      )
      await expressway.expectToLack(node, change, { rows: [row], within: '1s' })
      await removePeer(expressway, [primary], expressway.fullName(node))
      await expressway.expectAlarms(primary, [], { rows: [row] })
    }
  },
)
