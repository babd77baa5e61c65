// A firewall blocks the port on which gatekeepers exchange bandwidth data. Consoles then show the other gatekeeper as
// failed. The web UI shows the database, which still replicates.
import { message, scenario } from 'haywire'
import { expectFollowing, expectLogged, expectReplicationCycle, logsFrom, noAnswerReported } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Port 1719 blocked between peers: gatekeepers time out, changes still replicate',
    needs: ['second-peer', 'root-shell', 'nft'],
    disruption: 'procedure',
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'console-as-documented',
      'every-fault-proven-and-healed',
    ],
    limits: { silenceMs: noAnswerReported },
    covers: ['EXP-20', 'EXP-32', 'EXP-55', 'EXP-57', 'EXP-58'],
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const { primary, peer } = await expressway.roles()
    await expectReplicationCycle(expressway, peer, 'idle subordinate')
    const log = await logsFrom(expressway, primary, 'event')

    await using closed = await cluster.inject(closePorts(peer, ['udp 1719']))
    await expectLogged(
      expressway,
      log,
      [/Event="External Server Communications Failure" Reason="gatekeeper timed out" Service="NeighbourGatekeeper"/],
      {
        what: message('step.that-other-gatekeeper-timed-out', 'that the other peer’s gatekeeper timed out'),
        mayBeReworded: true,
        rows: ['EXP-57'],
        within: timeouts.silence,
      },
    )
    const change = await expressway.change(primary, 'without-bandwidth')
    await expressway.expectToHave(cluster.nodes, change, { rows: ['EXP-20'] })
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-20'], within: timeouts.alarms })

    await closed.heal()
    await expectFollowing(expressway, primary)
  },
)
