// A cluster gets new software as the document has it, the primary first: what differs until all have it is told by an
// alarm, and the configuration is copied again when they do.
import { expectGreen, plainScenario, upgrade } from 'haywire/expressway'

export default plainScenario(
  'expressway/upgrade-in-order',
  {
    title: 'Upgraded with the primary first, peers copy from it again as soon as they run its version',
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
