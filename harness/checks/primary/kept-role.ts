// A pair has no majority that could depose its primary, so the primary may keep its role in a partition.
import type { ScenarioView } from '../../check.ts'
import { sayPossibleVoters } from '../../target/untested.ts'
import { sayMs } from '../../time/duration.ts'
import { faultsOf, healBegan } from '../analysis/faults.ts'
import { finding, type Finding } from '../analysis/findings.ts'
import { limitOf } from '../analysis/format.ts'
import { healthOf } from '../analysis/phases.ts'
import type { Span } from '../analysis/roles.ts'
import { confirmedBad, takenIn } from '../analysis/samples.ts'
import { during } from '../analysis/sorted.ts'
import { membersIn } from '../analysis/votes.ts'
import type { TimeWindow } from '../analysis/windows.ts'

/** Whatever the outage limit, a standby is expected to take over within this time, if at all. */
const slowestTakeoverMs = 300_000

/** For a scenario in which no node took over: why that is right, or else which edit would settle it. */
export function keptRoleOf(view: ScenarioView, spans: Span[]): { rightly?: Finding; advice?: string } {
  const partition = faultsOf(view).find(
    ({ node, effect }) => effect === 'cut-apart' && spans.some(span => span.node === node),
  )
  if (!partition || membersIn(view).length !== 2 || sayPossibleVoters(view.run?.target) !== '')
    return { advice: '. If none should, add `demotion-before-takeover` to `notApplicable`' }
  const lastedMs = healBegan(partition) - (partition.phases.proven ?? Infinity)
  const neededMs = Math.min(limitOf(view, 'outageMs')?.limit ?? Infinity, slowestTakeoverMs)
  if (lastedMs < neededMs)
    return {
      advice:
        `. The partition lasted ${sayMs(Math.max(0, lastedMs))}, and a standby may wait for ${sayMs(neededMs)}. ` +
        'If yours never waits that long, lower `limits.outage`',
    }
  if (!wasNoticed(view, { from: partition.began, to: healBegan(partition) }))
    return {
      advice:
        '. No health check noticed the partition, so the nodes may still have heard each other. Let ' +
        '`onNodes.healthCheck` fail while a node has lost its peer, ' +
        'or add `demotion-before-takeover` to `notApplicable`',
    }
  const why = `no other node took the role from ${partition.node} in a partition of ${sayMs(lastedMs)}`
  return { rightly: finding(why, partition.began) }
}

/** Whether a node became unhealthy, or a standby lost its upstream. */
function wasNoticed(view: ScenarioView, partition: TimeWindow): boolean {
  const { nodes, upstreams } = healthOf(view)
  const hasLostUpstream = (own: { t: number; name?: string }[]): boolean =>
    own.some(({ t, name }) => t < partition.from && name !== undefined) &&
    during(partition, own).some(({ name }) => name === undefined)
  return (
    nodes.values().some(own => confirmedBad(takenIn(partition, own)).length > 0) ||
    [...(upstreams?.values() ?? [])].some(hasLostUpstream)
  )
}
