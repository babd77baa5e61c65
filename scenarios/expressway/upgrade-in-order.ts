// Upgrades the cluster by Cisco's procedure, the primary first. Peers have an alarm while their versions differ, and
// replicate again once all are upgraded.
import { expectGreen, plainScenario, upgrade } from 'haywire/expressway'

export default plainScenario(
  'expressway/upgrade-in-order',
  {
    title: 'Rolling upgrade, primary first: each peer replicates again once it runs the primary’s version',
    destroys: 'for good',
    covers: ['EXP-69'],
    checks: ['console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    limit: '180min',
    needs: ['second-peer', 'upgrade'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, others } = await expressway.roles()

    const before = await expressway.change(primary, 'before-the-upgrade')
    await expressway.expectToHave(others, before)

    story.stage('observe')
    await upgrade(expressway, primary, { rows: ['EXP-69'] })
    await expressway.expectAlarms(others, ['20008'], {
      besides: ['20012', '20016', '20021', '40055'],
      rows: ['EXP-69'],
    })
    const change = await expressway.change(primary, 'on-the-upgraded-primary')
    for (const node of others) await upgrade(expressway, node, { rows: ['EXP-69'] })

    story.stage('settle')
    await expectGreen(expressway, cluster.nodes, { rows: ['EXP-69'] })
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-69'] })
    await expressway.expectToHave(cluster.nodes, [before, change], { rows: ['EXP-69'] })
  },
)
