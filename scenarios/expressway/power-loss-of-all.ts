// The whole site loses power. With no survivor to sync from, each peer starts from its own disk, and the primary's last
// acknowledged change must still be there.
import {
  sipReregistrationAfterAll,
  expectFollowing,
  expectSetting,
  expectToServe,
  plainScenario,
  setting,
} from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

const name = 'SystemUnit Name'
const ownName = 'named-before-the-loss'

export default plainScenario(
  'expressway/power-loss-of-all',
  {
    title: 'All peers lose power at once: the cluster forms again, no data loss',
    covers: ['EXP-33', 'EXP-58'],
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'console-as-documented',
      'endpoints-are-served',
      'every-fault-proven-and-healed',
    ],
    limits: { endpointsMs: sipReregistrationAfterAll },
    limit: '40min',
    needs: ['second-peer', 'power'],
    uses: ['sip'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, lastPeer } = await expressway.roles()

    story.stage('steady')
    const copied = await expressway.change(primary, 'copied')
    await expressway.expectToHave(cluster.nodes, copied, { rows: ['EXP-33'] })
    const last = await expressway.change(primary, 'just-acknowledged')
    await using named = await cluster.inject(setting(lastPeer, name, ownName))

    story.stage('fault')
    const losses = await Promise.all(cluster.nodes.map(node => cluster.inject(powerOff(node))))

    story.stage('heal')
    await Promise.all(losses.map(loss => loss.heal()))
    story.stage('settle')
    await expressway.answers(cluster.nodes)
    await expectToServe(expressway, cluster.nodes)
    // No other peer has a copy of a per-peer setting.
    await expectSetting(expressway, lastPeer, name, ownName, { check: 'console-as-documented' })
    await expectFollowing(expressway, primary, { changes: [copied, last] })
    await named.heal()
  },
)
