// What checks are about. A one-line summary names topics instead of checks.

/** The most important first. */
export const topics = [
  'data loss',
  'split brain',
  'expected results',
  'quorum',
  'fencing',
  'failover',
  'failback',
  'outage',
  'failed writes',
  'recovery',
  'errors in logs',
  'leaked state',
  'loss of data that was read',
  'linearizability',
  'data corruption',
  'duplicate records',
  'record order',
  'promotion of a stale standby',
  'replication',
  'replication direction',
  'diverged replicas',
  'sync of nodes',
  'GUI and CLI checks',
  'GUI and CLI checks during faults',
  'display of quorum loss',
  'configuration drift',
  'needless failovers',
  'needless restarts',
  'address announcement',
  'outage during recovery',
  'outage during maintenance',
  'failed reads',
  'stale reads',
  'retried writes',
  'responsiveness of nodes',
  'status reporting',
  'alarms',
  'VM availability',
  'endpoint registration',
  'calls in progress',
  'open connections',
  'login sessions',
  'licensing',
  'account status',
  'clock accuracy',
  'repeated failovers',
  'changes after recovery',
  'web UI',
  'console commands',
  'fault injection',
  'negative controls',
  'test load',
] as const

export type Topic = (typeof topics)[number]

/** Split brain and data loss: a scenario lists these checks first, and cannot leave them out unreported. */
export function isCritical({ topic }: { topic?: Topic }): boolean {
  return topic === 'split brain' || topic === 'data loss'
}

const withoutFault: (Topic | undefined)[] = [
  'outage',
  'errors in logs',
  'sync of nodes',
  'GUI and CLI checks',
  'changes after recovery',
]

/** False for the standard checks that also judge a scenario without a fault. */
export function needsFault(check: { topic?: Topic }): boolean {
  return !isCritical(check) && !withoutFault.includes(check.topic)
}
