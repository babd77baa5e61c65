// What must not change on an SSM server besides what no node may keep: the cluster's own configuration, and replication
// slots.
import { listOf, sameList, sameFlag, type LeakedStateFacts } from '../../../checks/nothing-left-behind.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import type { Audit } from '../../../checks/analysis/node-state.ts'

export const leakedState: LeakedStateFacts = {
  statement:
    'Firewall, addresses, routes, constraints, maintenance, configuration, what a boot starts, clocks, power and processes of each node are as before, its folders have the same files, its disks no less room, its databases keep no more for others, and nothing of ours is left.',
  moves: {
    addresses: ({ run }) => (typeof run?.target?.vip === 'string' ? [run.target.vip] : undefined),
    unsaid: 'no run event names the VIP',
  },
  sections: {
    constraints: sameList('cluster constraints'),
    maintenance: sameFlag('maintenance'),
    configuration: sameList('cluster configuration'),
    // `null` where nobody may read the database. How many there are is judged of both servers together.
    slots: { read: value => (value === null ? [] : listOf(value)), problem: () => undefined },
  },
  together: slotsCome,
}

/**
 * A replication slot keeps the log for a standby. With the roles it may go to the other server; more of them fill the
 * disk.
 */
function slotsCome(audits: Audit[]): Finding[] {
  const slots = (at: 'before' | 'after'): string[] =>
    audits.flatMap(({ node, [at]: audit }) => (listOf(audit?.fields.slots) ?? []).map(slot => `${slot} on ${node}`))
  // Of a database that could not be read, or may not be, nobody knows.
  if (!audits.every(({ before, after }) => listOf(before?.fields.slots) && listOf(after?.fields.slots))) return []
  const [was, is] = [slots('before'), slots('after')]
  const seen = audits.flatMap(({ after }) => after?.t ?? [])
  return is.length > was.length
    ? [
        finding(
          `expected no more replication slots than before, ${was.length}; there are ${is.length}: ${is.filter(slot => !was.includes(slot)).join(', ')}`,
          ...seen,
        ),
      ]
    : []
}
