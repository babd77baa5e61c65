// The defects that may pass, because the manual or the run's own scope says that Haywire does not judge them.
import { displayId } from '../../../harness/history/stored-ids.ts'
import type { Case } from '../case.ts'
import { defects, type Defect } from '../cluster/defects.ts'
import type { Opportunity } from '../cluster/planted-defect.ts'
import type { Simulated } from '../simulate.ts'
import { confirmationMs } from './promises.ts'

/** The tolerance `standby-reconnects`. */
const reconnectMs = 15_000
/** A stale claim may begin this long after its node's return. */
const returnMs = 15_000
/** A recovery has to last for 5 s, and its samples take a while. */
const recoveryIsSeenMs = 7500

/** Undefined if Haywire claims to find the defect. docs/internals/benchmarks.md lists each reason. */
export function whyUnclaimed(defect: Defect, given: Case, { scope, cluster }: Simulated): string | undefined {
  const { kind, phase } = defect
  if (isStaleClaim(defect, given, { cluster }))
    return 'a deposed primary claims the role as it returns, and commits nothing'
  if (phase === 'recovered') return undefined
  // For clients that pick nodes, it takes ten failures in a row to make an outage (docs/reference/outages.md).
  const leastOutageMs = given.endpoints === 'per-node' ? 5500 : 1500
  const isFirst =
    phase === 'degraded' && cluster.opportunities.every(({ from, episode }) => from - episode.from < leastOutageMs)
  if (kind === 'second-outage' && given.topology === 'active-active' && isFirst)
    return 'it is the only outage of the fault, and a cluster in which no role moves may notice a fault late'
  const isExempt = scope.exemptions?.some(({ check }) => displayId('check', check) === 'no-sporadic-read-errors')
  const isReplaced =
    phase === 'degraded' && given.topology !== 'active-active' && cluster.opportunities.some(followsLostService)
  if (isExempt && !isReplaced && (kind === 'second-outage' || kind === 'bystander-stops-serving'))
    return 'the run states that requests may fail until the recovery'
  // Each of the remaining reasons is about a fault that need not take a node out of the cluster.
  if (cluster.opportunities.some(({ episode }) => episode.firstHarm !== 'impaired')) return undefined
  const mayReconnect = ({ isLeaderHarmed, shownMs = 0, episode }: Opportunity): boolean =>
    isLeaderHarmed &&
    (shownMs < reconnectMs + confirmationMs('bystander-stops-replicating', given) ||
      given.scenarios[episode.scenario] === 'any/custom-faults')
  if (defects[kind].symptom === 'no-upstream' && cluster.opportunities.every(mayReconnect))
    return 'the fault on the primary may interrupt replication'
  if (kind === 'promotes-itself-in-partition' && given.topology === 'active-active')
    return 'Haywire cannot tell whether a bond carries the votes'
  return undefined
}

/** docs/reference/failover-rules.md, "Two nodes that claim the role". */
export function isStaleClaim(
  { kind, phase, afterMs }: Defect,
  given: Case,
  { cluster }: Pick<Simulated, 'cluster'>,
): boolean {
  const isEarly = afterMs <= (phase === 'recovered' ? recoveryIsSeenMs : returnMs)
  if (kind !== 'second-primary' || given.limits.leaderOverlap !== undefined || !isEarly) return false
  return cluster.opportunities.every(({ node, episode }) => node === episode.formerLeader && episode.harmed.has(node))
}

function followsLostService({ episode: { firstHarm, harmed, formerLeader } }: Opportunity): boolean {
  return (firstHarm === 'killed' || firstHarm === 'hung') && harmed.has(formerLeader)
}
