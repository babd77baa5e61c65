// Peers use H.323 between each other, so each of them raises an alarm while it is off.
import { message, scenario } from 'haywire'
import { expectFollowing, expectSetting, milliseconds, setting } from 'haywire/expressway'

const mode = 'H323 Mode'

export default scenario(
  {
    system: 'expressway',
    title: 'H.323 turned off: every peer has an alarm until it is turned on again',
    needs: ['second-peer'],
    disruption: { failure: 'degraded', affects: 'all' },
    workload: false,
    checks: ['endpoints-stay-registered'],
    exemptions: [
      {
        checks: ['endpoints-are-served'],
        during: 'fault',
        why: message('exemption.no-lookups', 'calls may fail while peers cannot look up each other’s registrations'),
      },
      {
        checks: ['consistent-status'],
        during: 'fault',
        why: message(
          'exemption.no-gatekeepers',
          'without gatekeepers the console shows the other peers as lost, and the web UI does not',
        ),
      },
    ],
    covers: ['EXP-10', 'EXP-32', 'EXP-58'],
    timeout: '20min',
  },
  async t => {
    const { expressway, cluster, story } = t
    const { timeouts } = expressway
    const { primary, others } = await expressway.roles()

    await using off = await cluster.inject(setting(primary, mode, 'Off'))
    // A subordinate cannot raise or clear the alarm before the setting has replicated to it.
    await expectSetting(expressway, others, mode, 'Off')
    await expressway.expectAlarms(cluster.nodes, ['20018'], { rows: ['EXP-10'], within: timeouts.copy })
    // SIP endpoints must not depend on H.323. Keep it off for long enough that a failure would show.
    const missed = milliseconds(timeouts.copy) + milliseconds(timeouts.endpoints)
    await off.hold(`${missed}ms`, story.signal)

    await off.heal()
    await expectSetting(expressway, others, mode, 'On')
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-10'], within: timeouts.copy })
    await expectFollowing(expressway, primary)
  },
)
