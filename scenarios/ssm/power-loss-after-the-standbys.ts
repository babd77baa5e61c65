// The standby loses power and returns, then the active server loses power. The first failure must not block the
// takeover, and replication must be synchronous again, or the last commits are lost.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { masterBesideDead, masterOf, query } from 'haywire/ssm'

/** Writes 200 MB of write-ahead log without changing any table. */
const muchLog =
  "select count(pg_logical_emit_message(false, 'haywire', repeat('x', 1000000))) from generate_series(1, 200)"

export default scenario(
  {
    system: 'ssm',
    title: 'Standby loses power, later the active server: the standby takes over, no data loss',
    needs: ['power'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    timeout: '8min',
    long: true,
  },
  async t => {
    const { ssm, cluster, story } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    t.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))

    t.stage('fault')
    await using first = await cluster.inject(powerOff(standby))
    t.stage('observe')
    await ssm.expectStatus(active, masterBesideDead(active, standby), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message(
        'step.accounts-acknowledged-by-active-server-alone',
        'accounts are acknowledged by the active server without its standby',
      ),
      {
        within: ssm.timeouts.writing,
      },
    )
    // Simulates a long outage: the twin's active server keeps only 128 MB of log for its standby.
    if (cluster.target.twin)
      await story.expect(
        message('step.writes-mb-of-log', '{node} writes {number} MB of log', { node: active, number: 200 }),
        {
          check: 'replication-runs-from-active-to-standby',
          expected: 'the log is written',
          acts: true,
          look: async signal => {
            for (const sql of [muchLog, 'checkpoint'])
              await query(cluster.access.root(active.name), 'postgres', sql, signal)
            return { value: undefined, satisfied: true, observed: 'written' }
          },
        },
      )
    t.stage('heal')
    await first.heal()
    await ssm.expectFollows(standby, active)

    t.stage('fault')
    await using second = await cluster.inject(powerOff(active))
    t.stage('observe')
    await ssm.expectVipServedBy(standby, { within: ssm.timeouts.takeover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-server-come-back', 'accounts are acknowledged by the rejoined server'),
      {
        within: ssm.timeouts.service,
      },
    )
    t.stage('heal')
    await second.heal()
    t.stage('settle')
    await ssm.expectFollows(active, standby)
    await ssm.expectNoGui(active)
  },
)
