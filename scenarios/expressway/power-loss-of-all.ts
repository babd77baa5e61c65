// The whole site loses power. With no survivor to sync from, each peer starts from its own disk, and the primary's last
// acknowledged change must still be there.
import { scenario } from 'haywire'
import { expectFollowing, expectSetting, expectToServe, setting, sipReregistrationAfterAll } from 'haywire/expressway'
import { powerOff } from 'haywire/faults'

const name = 'SystemUnit Name'
const ownName = 'named-before-the-loss'

export default scenario(
  {
    system: 'expressway',
    title: 'All peers lose power at once: the cluster forms again, no data loss',
    needs: ['second-peer', 'power'],
    uses: ['sip'],
    disruption: 'procedure',
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'console-as-documented',
      'endpoints-are-served',
      'every-fault-proven-and-healed',
    ],
    limits: { endpointsMs: sipReregistrationAfterAll },
    covers: ['EXP-33', 'EXP-58'],
    timeout: '40min',
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, lastPeer } = await expressway.roles()

    t.stage('steady')
    const copied = await expressway.change(primary, 'copied')
    await expressway.expectToHave(cluster.nodes, copied, { rows: ['EXP-33'] })
    const last = await expressway.change(primary, 'just-acknowledged')
    // Only a preparation: unlike t.cluster, expressway.cluster starts no stage.
    await using named = await expressway.cluster.inject(setting(lastPeer, name, ownName))

    t.stage('fault')
    const losses = await Promise.all(cluster.nodes.map(node => cluster.inject(powerOff(node))))

    t.stage('heal')
    await Promise.all(losses.map(loss => loss.heal()))
    t.stage('settle')
    await expressway.answers(cluster.nodes)
    await expectToServe(expressway, cluster.nodes)
    // No other peer has a copy of a per-peer setting.
    await expectSetting(expressway, lastPeer, name, ownName, { check: 'console-as-documented' })
    await expectFollowing(expressway, primary, { changes: [copied, last] })
    await named.heal()
  },
)
