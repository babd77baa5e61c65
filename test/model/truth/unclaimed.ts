// The defects that may pass, because the manual or the run's own scope says that Haywire does not judge them.
import { displayId } from '../../../harness/history/stored-ids.ts'
import type { Case } from '../case.ts'
import { defects, type Defect } from '../cluster/defects.ts'
import type { Simulated } from '../simulate.ts'

/** Undefined if Haywire claims to find the defect. docs/internals/benchmarks.md lists each reason. */
export function whyUnclaimed({ kind, phase }: Defect, given: Case, { scope, cluster }: Simulated): string | undefined {
  if (phase === 'recovered') return undefined
  const isExempt = scope.exemptions?.some(({ check }) => displayId('check', check) === 'no-sporadic-read-errors')
  if (isExempt && (kind === 'second-outage' || kind === 'bystander-stops-serving'))
    return 'the run states that requests may fail until the recovery'
  // Each of the remaining reasons is about a fault that need not take a node out of the cluster.
  if (cluster.opportunities.some(({ episode }) => episode.firstHarm !== 'impaired')) return undefined
  if (defects[kind].symptom === 'no-upstream' && cluster.opportunities.every(({ isLeaderHarmed }) => isLeaderHarmed))
    return 'replication is judged only after a failover or recovery'
  if (kind === 'promotes-itself-in-partition' && given.topology === 'active-active')
    return 'Haywire cannot tell whether a bond carries the votes'
  return undefined
}
