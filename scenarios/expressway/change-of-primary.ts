// The primary role moves to another peer while the old primary runs, and then moves back. Each time the new primary's
// configuration must win, with no data loss.
import { scenario } from 'haywire'
import { expectFollowing, expectGreen, expectPrimary, makePrimary, restart } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Primary changed on every peer: only the new primary’s changes replicate',
    needs: ['second-peer'],
    disruption: { failure: 'graceful-stop', affects: 'all' },
    workload: false,
    covers: ['EXP-32', 'EXP-33', 'EXP-39', 'EXP-40', 'EXP-58'],
  },
  async t => {
    const { expressway, cluster } = t
    const { primary: former, others } = await expressway.roles()
    const [next = former, ...rest] = others

    t.stage('steady')
    const before = await expressway.change(former, 'on-the-former-primary')
    await expressway.expectToHave(others, before, { rows: ['EXP-33'] })

    t.stage('fault')
    const changes = await makePrimary(expressway, next, [former, ...rest])
    t.stage('observe')
    await expectPrimary(expressway, cluster.nodes, next, { rows: ['EXP-39', 'EXP-40'] })
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-39'] })
    await expectGreen(expressway, cluster.nodes, { rows: ['EXP-40'] })
    const after = await expressway.change(next, 'on-the-new-primary')
    const own = await expressway.change(former, 'on-the-former-one-again')
    await expressway.expectToHave(cluster.nodes, after, { rows: ['EXP-39'] })
    await expressway.expectToLack(cluster.nodes, own, { rows: ['EXP-39'] })
    // The role must survive a restart.
    await restart(expressway, next)
    await expectGreen(expressway, cluster.nodes, { rows: ['EXP-40'] })
    await expectPrimary(expressway, cluster.nodes, next, { rows: ['EXP-39', 'EXP-40'] })

    t.stage('heal')
    for (const change of changes) await change.heal()
    t.stage('settle')
    await expectPrimary(expressway, cluster.nodes, former, { rows: ['EXP-40'] })
    await expectFollowing(expressway, former, { changes: [before, after] })
  },
)
