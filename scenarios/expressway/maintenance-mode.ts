// An administrator puts a peer into maintenance mode before working on it. Its SIP endpoints move to the other peers,
// and may return afterwards.
import { message, scenario } from 'haywire'
import {
  expectFollowing,
  expectSetting,
  expectSipEndpointsElsewhere,
  expectToServe,
  restart,
  setting,
} from 'haywire/expressway'

const mode = 'SystemUnit Maintenance Mode'
const maintenanceAlarm = '15015'

export default scenario(
  {
    system: 'expressway',
    title: 'Peer in maintenance mode: it raises an alarm, and its SIP endpoints move to the other peers',
    needs: ['second-peer', 'sip', 'registration'],
    disruption: { failure: 'graceful-stop', affects: 'standby' },
    workload: false,
    checks: ['console-as-documented'],
    covers: ['EXP-32', 'EXP-58', 'EXP-66'],
    timeout: '20min',
  },
  async t => {
    const { expressway, cluster, story } = t
    const { console, timeouts } = expressway
    const { primary, peer } = await expressway.roles()

    for (const node of [peer, primary]) {
      const others = cluster.nodes.filter(other => other !== node)
      await using maintenance = await cluster.inject(setting(node, mode, 'On'))
      await expressway.expectAlarms(node, [maintenanceAlarm], { rows: ['EXP-66'] })
      await expectSipEndpointsElsewhere(expressway, [node], others)
      await story.expect(message('step.who-in-maintenance-mode', 'the peers in maintenance mode'), {
        check: 'alarms-as-documented',
        expected: `only ${node}, also after a replication cycle`,
        rows: ['EXP-66'],
        for: timeouts.copy,
        every: '1s',
        look: async signal => {
          const alarms = await Promise.all(cluster.nodes.map(each => console.alarms(each, signal)))
          const maintained = cluster.nodes.filter((_, index) => alarms[index]?.includes(maintenanceAlarm))
          return {
            value: maintained,
            satisfied: maintained.length === 1 && maintained[0] === node,
            observed: maintained.join(' and ') || 'none',
          }
        },
      })

      // A restart must end maintenance mode.
      if (node === peer) {
        await restart(expressway, node)
        await expectSetting(expressway, node, mode, 'Off', { check: 'console-as-documented', rows: ['EXP-66'] })
        await expectToServe(expressway, [node])
      }

      await maintenance.heal()
      await expectToServe(expressway, [node])
    }
    await expectFollowing(expressway, primary)
  },
)
