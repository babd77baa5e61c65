// Collects what Cisco's support asks for after a failure: diagnostic logs with a packet capture, and a snapshot.
import { scenario } from 'haywire'
import { diagnosticLogging, expectLogsOf, expectSnapshot } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Diagnostic logging started on one peer: every peer has its own log and packet capture',
    needs: ['second-peer', 'spare-logs'],
    disruption: 'procedure',
    checks: ['gui-as-documented', 'configuration-follows-the-primary', 'every-fault-proven-and-healed'],
    covers: ['EXP-71', 'EXP-72'],
    timeout: '15min',
  },
  async t => {
    const { expressway, cluster } = t
    const { primary, others } = await expressway.roles()
    await using logging = await cluster.inject(diagnosticLogging(primary))
    // Give every peer a replication cycle to log.
    const change = await expressway.change(primary, 'while-all-is-logged')
    await expressway.expectToHave(others, change)
    await logging.heal()
    for (const node of cluster.nodes) await expectLogsOf(expressway, node, { rows: ['EXP-71'] })
    await expectSnapshot(expressway, primary, { rows: ['EXP-72'] })
  },
)
