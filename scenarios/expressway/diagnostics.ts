// Collects what Cisco's support asks for after a failure: diagnostic logs with a packet capture, and a snapshot.
import { diagnosticLogging, expectLogsOf, expectSnapshot, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/diagnostics',
  {
    title: 'Diagnostic logging started on one peer: every peer has its own log and packet capture',
    covers: ['EXP-71', 'EXP-72'],
    checks: ['gui-as-documented', 'configuration-follows-the-primary', 'every-fault-proven-and-healed'],
    limit: '15min',
    needs: ['second-peer', 'spare-logs'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, others } = await expressway.roles()
    story.stage('fault')
    await using logging = await cluster.inject(diagnosticLogging(primary))
    story.stage('observe')
    // Give every peer a replication cycle to log.
    const change = await expressway.change(primary, 'while-all-is-logged')
    await expressway.expectToHave(others, change)
    story.stage('heal')
    await logging.heal()
    story.stage('settle')
    for (const node of cluster.nodes) await expectLogsOf(expressway, node, { rows: ['EXP-71'] })
    await expectSnapshot(expressway, primary, { rows: ['EXP-72'] })
  },
)
