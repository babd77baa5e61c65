// Machines that do not meet a requirement are added to a cluster of one, each by itself: none of them may get what is set
// there, and both sides say what is wrong for as long as they are together.
import { message } from 'haywire'
import { addPeer, expectNotSaved, plainScenario, removePeer, restart, type UnfitReason } from 'haywire/expressway'

/** What it breaks, which row says so, and the alarms that both have. */
const kinds: Partial<Record<UnfitReason, { row: string; alarms: string[] }>> = {
  role: { row: 'EXP-06', alarms: ['20004', '20006'] },
  version: { row: 'EXP-07', alarms: ['20008'] },
  platform: { row: 'EXP-08', alarms: ['20004', '20006'] },
}

export default plainScenario(
  'expressway/unfit-machines',
  {
    title:
      'A machine of another version, platform or role gets nothing of a cluster, and one without DNS or NTP cannot join',
    long: true,
    destroys: 'for good',
    covers: ['EXP-06', 'EXP-07', 'EXP-08', 'EXP-15'],
    checks: ['gui-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    limit: '120min',
    needs: ['alone', 'unfit', 'peers-by-name'],
  },
  async expressway => {
    const { cluster, story, timeouts } = expressway
    const { unfit = {} } = cluster.target
    const [primary, ...others] = cluster.nodes
    if (!primary) throw new Error('a cluster takes a machine')
    const change = await expressway.change(primary, 'of-the-cluster')

    story.stage('observe')
    for (const node of others) {
      const kind = unfit[node.name]
      const expected = kind && kinds[kind]
      if (kind === 'name server' || kind === 'time server')
        // Without a name server no name is found, whatever else is wrong.
        for (const address of [expressway.fullName(node), node.address('public')])
          await expectNotSaved(
            expressway,
            node,
            { 'Configuration primary': '1', 'Peer 1 address': address },
            { what: `a cluster of ${address} without a ${kind}`, rows: ['EXP-15'] },
          )
      if (!expected) continue
      const { row, alarms } = expected
      await addPeer(expressway, primary, node)
      await restart(expressway, node)
      await expressway.expectAlarms([primary, node], alarms, {
        besides: ['20003', '20012', '20016', '20017', '20021'],
        rows: [row],
      })
      await story.step(message('step.machine-has-time-to-join', 'the machine has time to join'), () =>
        expressway.wait(timeouts.whole),
      )
      await expressway.expectToLack(node, change, { rows: [row], within: '1s' })
      await removePeer(expressway, [primary], expressway.fullName(node))
      await expressway.expectAlarms(primary, [], { rows: [row] })
    }
  },
)
