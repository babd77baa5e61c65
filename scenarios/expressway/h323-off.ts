// Peers speak H.323 to each other: where it is off each of them says so, until it is on.
import { administeredScenario, expectFollowing, milliseconds, setting } from 'haywire/expressway'

const scenario = administeredScenario(
  'expressway/h323-off',
  {
    title: 'With H.323 off every peer has an alarm, which goes when H.323 is on again',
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
    // SIP endpoints do without it: one that did not would be missed by then on the last peer that hears of it.
    const missed = milliseconds(timeouts.copy) + milliseconds(timeouts.endpoints)
    await off.hold(`${missed}ms`, story.signal)

    story.stage('heal')
    await off.heal()
    story.stage('settle')
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-10'], within: timeouts.copy })
    await expectFollowing(expressway, primary)
  },
)

// Without gatekeepers a console calls the other peers lost, while a page goes by the database.
export default { ...scenario, promises: scenario.promises.filter(check => check !== 'views-agree') }
