// Peers use H.323 between each other, so each of them raises an alarm while it is off.
import { administeredScenario, expectFollowing, milliseconds, setting } from 'haywire/expressway'

const scenario = administeredScenario(
  'expressway/h323-off',
  {
    title: 'H.323 turned off: every peer has an alarm until it is turned on again',
    covers: ['EXP-10', 'EXP-32', 'EXP-58'],
    cutsCalls: true,
    limit: '20min',
    needs: ['second-peer'],
  },
  async expressway => {
    const { cluster, story, timeouts } = expressway
    const primary = await expressway.primary()

    story.stage('fault')
    await using off = await cluster.inject(setting(primary, 'H323 Mode', 'Off'))
    story.stage('observe')
    await expressway.expectAlarms(cluster.nodes, ['20018'], { rows: ['EXP-10'], within: timeouts.copy })
    // SIP endpoints must not depend on H.323. Wait until the setting has reached every peer and a failure would show.
    const missed = milliseconds(timeouts.copy) + milliseconds(timeouts.endpoints)
    await off.hold(`${missed}ms`, story.signal)

    story.stage('heal')
    await off.heal()
    story.stage('settle')
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-10'], within: timeouts.copy })
    await expectFollowing(expressway, primary)
  },
)

// Without gatekeepers the console shows the other peers as lost, while the web UI shows the database's state.
export default { ...scenario, promises: scenario.promises.filter(check => check !== 'views-agree') }
