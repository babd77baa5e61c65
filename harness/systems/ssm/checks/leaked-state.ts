// SSM's additions to the leaked-state check: the cluster configuration and the replication slots.
import { listOf, sameList, sameFlag, type LeakedStateFacts } from '../../../checks/recovery/no-leaked-state.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import type { Audit } from '../../../checks/analysis/node-state.ts'

export const leakedState: LeakedStateFacts = {
  statement:
    "Each node's firewall, addresses, routes, constraints, maintenance mode, configuration, boot services, clocks, " +
    'power, processes and files are as before. It has lost no disk space, has no extra replication slots, and ' +
    'Haywire left nothing on it.',
  moves: {
    addresses: ({ run }) => (typeof run?.target?.vip === 'string' ? [run.target.vip] : undefined),
    unsaid: 'the history does not name the VIP',
  },
  sections: {
    constraints: sameList('cluster constraints'),
    maintenance: sameFlag('maintenance'),
    configuration: sameList('cluster configuration'),
    // `null` without SQL access. Slots are counted across both servers, in `together`.
    slots: { read: value => (value === null ? [] : listOf(value)), problem: () => undefined },
  },
  together: slotsCome,
}

/** A replication slot retains WAL for a standby. It may move with the roles, but extra slots fill the disk. */
function slotsCome(audits: Audit[]): Finding[] {
  const slots = (at: 'before' | 'after'): string[] =>
    audits.flatMap(({ node, [at]: audit }) => (listOf(audit?.fields.slots) ?? []).map(slot => `${slot} on ${node}`))
  // Nothing can be compared unless every database was read.
  if (!audits.every(({ before, after }) => listOf(before?.fields.slots) && listOf(after?.fields.slots))) return []
  const [was, is] = [slots('before'), slots('after')]
  const seen = audits.flatMap(({ after }) => after?.t ?? [])
  return is.length > was.length
    ? [
        finding(
          `expected at most ${was.length} replication slots, as before; there are ${is.length}: ` +
            `${is.filter(slot => !was.includes(slot)).join(', ')}`,
          ...seen,
        ),
      ]
    : []
}
