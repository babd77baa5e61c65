// Upgrades the cluster by Cisco's procedure, the primary first. Peers have an alarm while their versions differ, and
// replicate again once all are upgraded.
import { scenario } from 'haywire'
import { expectGreen, upgrade } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Rolling upgrade, primary first: each peer replicates again once it runs the primary’s version',
    needs: ['second-peer', 'upgrade'],
    disruption: 'procedure',
    checks: ['console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    covers: ['EXP-69'],
    timeout: '180min',
    destroys: 'for good',
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, others } = await expressway.roles()

    const before = await expressway.change(primary, 'before-the-upgrade')
    await expressway.expectToHave(others, before)

    t.stage('observe')
    await upgrade(expressway, primary, { rows: ['EXP-69'] })
    await expressway.expectAlarms(others, ['20008'], {
      besides: ['20012', '20016', '20021', '40055'],
      rows: ['EXP-69'],
    })
    const change = await expressway.change(primary, 'on-the-upgraded-primary')
    for (const node of others) await upgrade(expressway, node, { rows: ['EXP-69'] })

    t.stage('settle')
    await expectGreen(expressway, cluster.nodes, { rows: ['EXP-69'] })
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-69'] })
    await expressway.expectToHave(cluster.nodes, [before, change], { rows: ['EXP-69'] })
  },
)
