// What the vendor's support asks for after a failure: logs of a certain time, with what went over the network, and a
// snapshot.
import { diagnosticLogging, expectLogsOf, expectSnapshot, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/diagnostics',
  {
    title: 'Diagnostic logs, with network dumps, are switched on for all peers, and each has its own',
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
    // All peers note the next copy.
    const change = await expressway.change(primary, 'while-all-is-logged')
    await expressway.expectToHave(others, change)
    story.stage('heal')
    await logging.heal()
    story.stage('settle')
    for (const node of cluster.nodes) await expectLogsOf(expressway, node, { rows: ['EXP-71'] })
    await expectSnapshot(expressway, primary, { rows: ['EXP-72'] })
  },
)
